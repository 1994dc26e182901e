/** Builds the declarations of a release, and has API Extractor write one report for each package. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import ts from 'typescript'
import { entryPointsOf, readPackages } from '../../../scripts/lib/packages.mjs'
import { checkOut } from '../old-build.js'
import type { RecordedApi } from '../recorded.js'
import { renameClashingTypeParameters } from './type-parameters.js'

/** Run through npx: it is needed once per release, and brings a compiler of its own. */
const API_EXTRACTOR = '@microsoft/api-extractor@7.61.0'
const NAMES_ONLY = ['@mtaio/core/engine']

type Declarations = Pick<RecordedApi, 'entryPoints' | 'namesOnly'>

export async function recordDeclarations(commit: string, reports: string): Promise<Declarations> {
  // Don't reuse the old build's folder, because the compiler doesn't emit declarations for sources inside node_modules.
  const checkout = mkdtempSync(join(tmpdir(), 'mtaio-release-'))
  try {
    await checkOut(commit, checkout)
    return writeReports(checkout, reports)
  } finally {
    rmSync(checkout, { recursive: true, force: true })
  }
}

function writeReports(checkout: string, reports: string): Declarations {
  const entryPoints: RecordedApi['entryPoints'] = {}
  const namesOnly: RecordedApi['namesOnly'] = {}
  mkdirSync(reports)
  for (const each of readPackages(checkout)) {
    const { folder, manifest } = each
    console.log(`${manifest.name} …`)
    execFileSync('npm', ['run', 'build'], { cwd: folder, stdio: 'pipe', encoding: 'utf8' })
    for (const name of readdirSync(join(folder, 'dist')).filter((file) => file.endsWith('.d.ts'))) {
      const path = join(folder, 'dist', name)
      writeFileSync(path, renameClashingTypeParameters(readFileSync(path, 'utf8')))
    }

    // API Extractor takes one entry point, so each one becomes a namespace of a file that exports them all.
    let all = ''
    for (const specifier of entryPointsOf(each)) {
      const { types, default: code } = manifest.exports[specifier.replace(manifest.name, '.')].import
      if (NAMES_ONLY.includes(specifier)) {
        namesOnly[specifier] = exportsOf(join(folder, types))
      } else {
        entryPoints[specifier] = specifier.slice(1).replace(/\W/g, '_')
        all += `import * as ${entryPoints[specifier]} from '${code}'\nexport { ${entryPoints[specifier]} }\n`
      }
    }
    writeFileSync(join(folder, 'all.d.ts'), all)
    writeFileSync(join(folder, 'api-extractor.json'), JSON.stringify(configFor(folder, reports)))
    execFileSync('npx', ['-y', API_EXTRACTOR, 'run', '--local'], { cwd: folder, stdio: 'inherit' })
  }
  return { entryPoints, namesOnly }
}

function configFor(folder: string, reportFolder: string): object {
  const compilerOptions = {
    target: 'es2022',
    lib: ['es2023', 'esnext.disposable'],
    module: 'esnext',
    moduleResolution: 'bundler',
    types: ['node'],
    strict: true,
    skipLibCheck: true,
  }
  const silent = { logLevel: 'none', addToApiReportFile: false }
  return {
    projectFolder: folder,
    mainEntryPointFilePath: join(folder, 'all.d.ts'),
    newlineKind: 'lf',
    compiler: { overrideTsconfig: { compilerOptions, files: ['all.d.ts'] } },
    apiReport: { enabled: true, reportFolder, reportFileName: basename(folder), includeForgottenExports: true },
    docModel: { enabled: false },
    dtsRollup: { enabled: false },
    tsdocMetadata: { enabled: false },
    messages: {
      extractorMessageReporting: {
        default: silent,
        'ae-forgotten-export': silent,
        'ae-missing-release-tag': silent,
        'ae-unresolved-link': silent,
      },
      tsdocMessageReporting: { default: silent },
    },
  }
}

function exportsOf(declarations: string): string[] {
  const program = ts.createProgram([declarations], { types: [] })
  const checker = program.getTypeChecker()
  const module = checker.getSymbolAtLocation(program.getSourceFile(declarations)!)!
  return checker
    .getExportsOfModule(module)
    .map(({ name }) => name)
    .sort()
}

/** Checks the doc comments that editors show for the built packages. Needs `npm run build`. */
import ts from 'typescript'
import { describe, expect, it } from 'vitest'
import { examplesIn, toModule } from './examples.js'
import { isPublished, openFile, readPublicApi, service } from './published-api.js'

const { program, exports } = readPublicApi()
const checker = program.getTypeChecker()

function isDocumented(symbol: ts.Symbol): boolean {
  const isMarked = symbol.getJsDocTags(checker).some(({ name }) => name === 'deprecated' || name === 'internal')
  return isMarked || symbol.getDocumentationComment(checker).length > 0
}

function isPublicMember({ name, valueDeclaration }: ts.Symbol): boolean {
  if (valueDeclaration === undefined || !isPublished(valueDeclaration) || /^(#|__)/.test(name)) return false
  return (ts.getCombinedModifierFlags(valueDeclaration) & ts.ModifierFlags.Private) === 0
}

function errorsIn(path: string): string[] {
  const diagnostics = [...service.getSyntacticDiagnostics(path), ...service.getSemanticDiagnostics(path)]
  return diagnostics.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '))
}

it('every public class, function, method, and option has a doc comment', () => {
  const undocumented = exports.flatMap(({ name, symbol }) => {
    const members = checker
      .getPropertiesOfType(checker.getDeclaredTypeOfSymbol(symbol))
      .filter((member) => isPublicMember(member) && (member.flags & ts.SymbolFlags.Method || name.endsWith('Options')))
    const missing = members.filter((member) => !isDocumented(member)).map((member) => `${name}.${member.name}`)
    return symbol.flags & ts.SymbolFlags.Value && !isDocumented(symbol) ? [name, ...missing] : missing
  })
  expect(exports.length).toBeGreaterThan(100)
  expect([...new Set(undocumented)]).toEqual([])
})

it('every TSDoc example compiles', () => {
  const published = program.getSourceFiles().filter(isPublished)
  const examples = [...new Set(published.flatMap(({ text }) => examplesIn(text)))]
  const paths = examples.map((example) => openFile(toModule(example, exports)))
  const mistake = openFile(toModule("await cache.set('a', 1, { ttl: true })", exports))

  expect(examples.length).toBeGreaterThan(40)
  // TypeScript mistakes a decorator for a doc tag, which cuts the example off in the hover.
  expect(examples.filter((example) => /\s@\w/.test(example))).toEqual([])
  expect(errorsIn(mistake)).toHaveLength(1)
  expect(paths.flatMap((path, index) => errorsIn(path).map((error) => `${examples[index]}\n${error}`))).toEqual([])
})

/** Returns a function that reads the hover of the first call in `code`. Opening all files first avoids recompiling. */
function prepareHover(code: string, setup = ''): () => { text: string; tags: string[] } {
  const module = toModule(`${setup}\n${code}`, exports)
  const path = openFile(module)
  return () => {
    const hover = service.getQuickInfoAtPosition(path, module.length - code.length + code.indexOf('(') - 1)
    return { text: ts.displayPartsToString(hover?.documentation), tags: hover?.tags?.map(({ name }) => name) ?? [] }
  }
}

function itHasAnExample(code: string, setup?: string): void {
  const hover = prepareHover(code, setup)
  it(`the hover of ${code} has a description and an example`, () => {
    expect(hover().text).not.toBe('')
    expect(hover().tags).toContain('example')
  })
}

itHasAnExample('invalidateAll(memoize(cache, async () => 1))')

describe.each([
  'new TTLCache()',
  'createCache(url)',
  'new DistributedCache({ nodes: url })',
  "new SqliteCache({ path: 'cache.db' })",
])('%s', (create) => {
  const setup = `const cache = ${create}`
  itHasAnExample(create)
  for (const call of [
    "cache.get('a')",
    "cache.set('a', 1)",
    "cache.getOrSet('a', () => 1)",
    "cache.getOrSet('a', () => 1, '5m')",
    "cache.getOrSetMany(['a'], () => ({ a: 1 }), '5m')",
    "cache.delete('a')",
    "cache.deleteByTag('a')",
    "cache.increment('a')",
    "cache.namespace('a')",
    'memoize(cache, async () => 1)',
    'withCache(cache)',
  ]) {
    itHasAnExample(call, setup)
  }
})

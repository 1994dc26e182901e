import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { openFile, tempPath } from '#kit/clients/cache-files.js'

/** Creates a Git repository. */
function createProject() {
  const root = dirname(tempPath())
  // Inside a Git hook, these variables would point to the developer's repository.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_')))
  const git = (...args: string[]) => execFileSync('git', args, { cwd: root, env, encoding: 'utf8', stdio: 'pipe' })
  git('init')
  return {
    root,
    open: (path: string) => openFile(join(root, path)).set('key', 1),
    write(path: string, text = '') {
      mkdirSync(dirname(join(root, path)), { recursive: true })
      writeFileSync(join(root, path), text)
    },
    read: (path: string) => readFileSync(join(root, path), 'utf8'),
    ignored: () => git('ls-files', '-z', '-oi', '--exclude-per-directory=.gitignore').split('\0').slice(0, -1),
  }
}

const companionsOf = (...paths: string[]) => paths.flatMap((path) => [`${path}-guard`, `${path}-shm`])

it("makes Git ignore the -shm and -guard files of each cache in a new folder, but not the user's files", async () => {
  const { open, write, read, ignored } = createProject()
  await open('data/app.db')
  await open('data/pages [v2]')
  for (const name of ['coast-guard', 'notes-shm', 'pages v-guard']) write(`data/${name}`)
  expect(ignored()).toEqual(['data/.gitignore', ...companionsOf('data/app.db', 'data/pages [v2]')])
  const listed = read('data/.gitignore')
  await open('data/app.db')
  expect(read('data/.gitignore')).toBe(listed)
})

it("neither adds a .gitignore to the user's folder nor changes the user's own", async () => {
  const { root, open, write, read } = createProject()
  write('data/.gitignore', '/*-guard\n')
  await open('cache.db')
  await open('data/app.db')
  expect([existsSync(join(root, '.gitignore')), read('data/.gitignore')]).toEqual([false, '/*-guard\n'])
})

it.each([
  ['1.x', '# Created by mtaio\n/.gitignore\n/*-shm\n/secret'],
  ['2.0.0', '# Created by mtaio\n/.gitignore\n/*-shm\n/*-guard\n/secret\n'],
  ['2.0.0, saved on Windows', '# Created by mtaio\r\n/.gitignore\r\n/*-shm\r\n/*-guard\r\n/secret\r\n'],
  ['2.0.0, saved with a BOM', '\ufeff# Created by mtaio\n/.gitignore\n/*-shm\n/*-guard\n/secret\n'],
  ['2.0.0, with spaces after the patterns', '# Created by mtaio\n/.gitignore\n/*-shm \n/*-guard  \n/secret \n'],
  ['2.0.0, with a space after the header', '# Created by mtaio \n/.gitignore\n/*-shm\n/*-guard\n/secret\n'],
])("replaces the wildcards from %s, but still ignores open caches and the user's additions", async (_, text) => {
  const { open, write, ignored } = createProject()
  for (const name of ['coast', 'coast-guard', 'notes-shm', 'secret']) write(`data/${name}`)
  await open('data/other.db')
  write('data/.gitignore', text)
  await open('data/app.db')
  expect(ignored()).toEqual(['data/.gitignore', ...companionsOf('data/app.db', 'data/other.db'), 'data/secret'])
})

it('starts a new line after a last line that the user added', async () => {
  const { open, write, ignored } = createProject()
  write('data/secret')
  write('data/.gitignore', '# Created by mtaio\n/secret')
  await open('data/app.db')
  expect(ignored()).toEqual([...companionsOf('data/app.db'), 'data/secret'])
})

import { mkdir, readdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { dataTemplate } from './data-template.js'
import { temporaryFolder } from './redis-server.js'

it.each(['file', 'empty-folder', '../manifest.json'])(
  'initializes a template again only after it loses %s',
  async (lost) => {
    const prefix = join(temporaryFolder(), 'template')
    const initialize = vi.fn(async (data: string) => {
      await mkdir(join(data, 'empty-folder'), { recursive: true })
      await writeFile(join(data, 'file'), '')
    })
    const template = () => dataTemplate(prefix, [], initialize)
    await rm(join(await template(), lost), { recursive: true })

    const repaired = await template()
    expect((await readdir(repaired)).sort()).toEqual(['empty-folder', 'file'])
    expect(await template()).toBe(repaired)
    expect(initialize).toHaveBeenCalledTimes(2)
  },
)

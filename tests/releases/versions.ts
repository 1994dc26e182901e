/** The commit to check out for each release. All other code refers to releases by version. */
export const COMMITS = {
  '0.1': '391b045',
  '0.2': '655075d',
  '1.0.0': '5a49678',
  '1.1.0': '852f5be',
  '1.2.0': '5f652f8',
  '1.3.0': 'a823e90',
  '1.4.0': '2120577',
  '1.5.0': '1c5b10c',
  '1.6.0': 'd787e32',
  '1.7.0': '326dd0c',
  '1.8.0': '571a9b1',
  '1.9.0': '60e574e',
  '1.10.0': '55d4257',
  '1.11.0': 'f70810b',
  '1.12.0': 'e667103',
  '1.13.0': '347847c',
  '1.14.0': '97ca42c',
  '1.15.0': '51eead2',
  '1.16.0': '9b5e506',
  '1.17.0': 'f693b7e',
  '1.18.0': '4f69640',
  '1.19.0': '4d867af',
  '1.19.1': 'c05fe0f',
  '1.19.2': '33f047e',
  '1.19.3': '2848df9',
  '1.19.4': 'cd09c2b',
  '2.0.0': 'ab1916e',
  '3.0.0': 'ccee1e7',
  '3.1.0': '3f85121',
} as const

export type ReleaseVersion = keyof typeof COMMITS

/** @throws Error if the commit is not that of a release */
export function versionOf(commit: string): ReleaseVersion {
  const version = (Object.keys(COMMITS) as ReleaseVersion[]).find((each) => COMMITS[each] === commit)
  if (version === undefined) throw new Error(`${commit} has no version: add it to tests/releases/versions.ts`)
  return version
}

/** Simulates Redis 6.0, the oldest supported server, by rejecting newer features. Use it with `FaultProxy.refuse`. */

/** Commands and subcommands added in 6.2 or later that a cache might use, from Redis 7.4's command table. */
const NEWER_COMMANDS =
  'BITFIELD_RO BLMOVE BLMPOP BZMPOP COPY EVAL_RO EVALSHA_RO EXPIRETIME FAILOVER FCALL FCALL_RO FUNCTION GETDEL GETEX HEXPIRE HEXPIREAT HEXPIRETIME HPERSIST HPEXPIRE HPEXPIREAT HPEXPIRETIME HPTTL HRANDFIELD HTTL LCS LMOVE LMPOP PEXPIRETIME RESET SINTERCARD SMISMEMBER SORT_RO SPUBLISH SSUBSCRIBE SUNSUBSCRIBE WAITAOF ZDIFF ZINTER ZMPOP ZMSCORE ZRANDMEMBER ZUNION'
const NEWER_SUBCOMMANDS = 'INFO NO-EVICT NO-TOUCH SETINFO TRACKINGINFO UNPAUSE DOCS LIST'
const newer = new Set(NEWER_COMMANDS.split(' '))
const newerSubcommands = new Set(NEWER_SUBCOMMANDS.split(' '))
const newerInScripts = new RegExp(
  `^#!|['"](${NEWER_COMMANDS.replaceAll(' ', '|')}|PXAT|EXAT)['"]|acl_check_cmd|REDIS_VERSION`,
  'i',
)

/** Returns the error that Redis 6.0 rejects a command with, or `undefined` if it supports the command. */
export function refusalOfRedis60(command: readonly string[]): string | undefined {
  const [verb = '', first = '', ...options] = command.map((word) => word.toUpperCase())
  if (newer.has(verb)) return `ERR unknown command \`${verb}\``
  if ((verb === 'CLIENT' || verb === 'COMMAND') && newerSubcommands.has(first)) {
    return `ERR Unknown subcommand or wrong number of arguments for '${first}'`
  }
  const isNewOption =
    (verb === 'SET' && options.slice(1).some((word) => word === 'PXAT' || word === 'EXAT' || word === 'GET')) ||
    (/^P?EXPIRE(AT)?$/.test(verb) && options.length > 1) ||
    (verb === 'SCRIPT' && first === 'FLUSH' && options.length > 0)
  if (isNewOption) return 'ERR syntax error'
  const script = verb === 'EVAL' ? command[1]! : verb === 'SCRIPT' ? (command[2] ?? '') : ''
  const found = newerInScripts.exec(script)
  return found === null ? undefined : `ERR Error running script: Redis 6.0 has no ${found[0]}`
}

/** Parses commands (arrays of bulk strings), and returns the bytes to forward in their place. */
export class RequestReader {
  private rest = Buffer.alloc(0)

  constructor(private readonly judge: (command: readonly Buffer[]) => Uint8Array) {}

  read(data: Buffer): Uint8Array {
    this.rest = Buffer.concat([this.rest, data])
    const passed: Uint8Array[] = []
    for (let command = this.next(); command !== undefined; command = this.next()) passed.push(this.judge(command))
    return Buffer.concat(passed)
  }

  private next(): Buffer[] | undefined {
    let at = 0
    const count = (): number => {
      const end = this.rest.indexOf('\r\n', at)
      const number = end < 0 ? Number.NaN : Number(this.rest.toString('latin1', at + 1, end))
      at = end + 2
      return number
    }
    const parts: Buffer[] = []
    const wanted = count()
    while (parts.length < wanted) {
      const length = count()
      if (!(at + length + 2 <= this.rest.length)) return undefined
      parts.push(this.rest.subarray(at, at + length))
      at += length + 2
    }
    if (Number.isNaN(wanted)) return undefined
    this.rest = this.rest.subarray(at)
    return parts
  }
}

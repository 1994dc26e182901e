/**
 * Converts a numeric string, such as a port from an environment variable, to a number. Any other value is returned
 * unchanged for the caller to validate. The option types still say `number`, because widening them would break code
 * that reads the options.
 */
export function normalizePort<T>(port: T): T | number {
  return typeof port === 'string' && /^\d+$/.test(port.trim()) ? Number(port) : port
}

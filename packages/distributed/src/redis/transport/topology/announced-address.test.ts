/** Tests the connection settings of servers that a Redis Cluster or a Sentinel announces. */
import { expect, it } from 'vitest'
import { announcedAddress } from './announced-address.js'

it.each(['10.0.0.7:6379', 'shard-1.example.com:6379'])('the server %s gets a renewed certificate', (announced) => {
  let certificate = 'old'
  const given = {
    id: 'cache',
    host: 'cache.example.com',
    port: 6379,
    tls: {
      get cert() {
        return certificate
      },
    },
  }
  const { tls } = announcedAddress(announced, given)
  certificate = 'new'
  expect({ ...tls }.cert).toBe('new')
})

it("a getter for an announced server's certificate runs on the user's own object", () => {
  const certificates = new WeakMap<object, string>()
  const tls = {
    get cert() {
      return certificates.get(this)
    },
  }
  certificates.set(tls, 'current')
  const given = { id: 'cache', host: 'cache.example.com', port: 6379, tls }
  expect({ ...announcedAddress('10.0.0.7:6379', given).tls }.cert).toBe('current')
})

import type { waysTexts } from './texts'

export default {
  connection: {
    title: 'Proxy and server address',
    about: 'These are needed only if this network requires a proxy, or if the server has a new address.',
    proxy: 'This network’s proxy',
    proxyHint: 'A host and a port, from the network’s administrator. It is used only for https:// addresses.',
    user: 'Proxy user name',
    password: 'Proxy password',
    passwordKept: 'Leave empty to keep it',
    address: 'The server’s new address',
    addressHint: 'This machine still tries the old addresses, and sends data only to the server that it has joined.',
    ways: 'Ways to connect, in the order of trying',
    way: 'Address',
    through: 'through the proxy {{proxy}}',
    kinds: { tcp: 'direct', websocket: 'HTTPS', thin: 'thin link (UDP)' },
    source: 'Source',
    sources: {
      typed: 'Entered here',
      announced: 'Announced by the province',
      configured: 'From joining',
      earlier: 'An earlier announcement',
      main: 'From the main machine',
    },
    worked: 'Used last',
    test: 'Test',
    testing: 'Testing…',
    works: '{{address}} can be reached.',
    fails: '{{address}} can’t be reached',
  },
} satisfies typeof waysTexts.vi

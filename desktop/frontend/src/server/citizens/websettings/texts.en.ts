import type { webSettingsTexts } from './texts'

export default {
  webSettings: {
    page_name: {
      label: 'The name of this page',
      hint: 'For officers who open it over HTTPS through a reverse proxy. Empty turns that off. After a change, the old name no longer opens the page.',
    },
    public: {
      label: 'Port of the public side',
      hint: 'An IP address with a port, such as 127.0.0.1:8742. Empty turns it off. Each of the servers has its own.',
    },
    public_proxies: {
      label: 'Proxies on other machines',
      hint: 'IP addresses or networks. Leave it empty if the proxy runs on this machine.',
    },
  },
} satisfies typeof webSettingsTexts.vi

import type { firewallTexts } from './texts'

export default {
  firewall: {
    closed:
      'Windows Firewall may block the office’s other machines, now or after the next update. It needs opening once, and only to the local network. Windows will ask for an administrator.',
    blocked:
      'A rule of Windows Firewall blocks Vùng Xa, so other machines may not reach this one. Open it to the local network. Windows will ask for an administrator.',
    asking: 'Answer the question that Windows asks. If you don’t see it, click the flashing icon in the taskbar.',
    declined: 'The firewall was not opened. Ask someone with this computer’s administrator password to try again.',
    failed:
      'The firewall could not be opened. Ask the network’s administrator to unblock Vùng Xa and open {{ports}} to the local network.',
    open: 'Open the firewall',
  },
} satisfies typeof firewallTexts.vi

import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { addressesFirstTexts } from './texts.first'

export const settings = defineSettings(addressesFirstTexts, {
  addresses: {
    Page: lazyComponent(() => import('./AddressesPage'), 'AddressesPage'),
    label: 'settings.addresses',
    keywords: ['settings.addressesHint'],
    topic: 'province/network#set-the-servers-address',
    at: ['province', 'centre'],
  },
})

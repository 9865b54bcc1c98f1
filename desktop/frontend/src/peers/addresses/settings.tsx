import { lazyComponent } from '../../base/loading'
import { defineSettings } from '../../base/ui/settings'
import { useSetting } from '../../base/api/settings'
import { addressesCalls } from './calls'
import { addressesFirstTexts } from './texts.first'

export const settings = defineSettings(addressesFirstTexts, {
  addresses: {
    Page: lazyComponent(() => import('./AddressesPage'), 'AddressesPage'),
    State: AddressesState,
    label: 'settings.addresses',
    keywords: ['settings.addressesHint'],
    topic: 'province/network#set-the-servers-address',
    at: ['province', 'centre'],
  },
})

/** The page's row in the index of the settings. */
function AddressesState() {
  return useSetting(addressesCalls, 'serverAddresses').data?.addresses[0]
}

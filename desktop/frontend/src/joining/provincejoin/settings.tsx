import { lazyComponent } from '../../base/loading'
import { atOffices, defineSettings } from '../../base/ui/settings'
import { useNode } from '../../base/api/queries'
import { showSince } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { provinceJoinFirstTexts } from './texts.first'

export const settings = defineSettings(provinceJoinFirstTexts, {
  province: {
    Page: lazyComponent(() => import('./JoinPage'), 'JoinPage'),
    State: ProvinceState,
    label: 'settings.province',
    keywords: ['settings.provinceHint'],
    topic: 'office/machines#join-the-province',
    at: atOffices,
  },
})

function ProvinceState() {
  const { t } = useWords(provinceJoinFirstTexts)
  const node = useNode().data
  if (node === undefined) return null
  if (node.province === '') return t('settings.state.notJoined')
  const peer = node.peers.find(({ role }) => role === 'province')
  if (peer?.connected === true) return `${node.province} · ${t('line.connected')}`
  const at = peer?.last_contact_ms ?? null
  return at === null ? node.province : `${node.province} · ${t('line.lastContact', { at: showSince(at, node.now_ms) })}`
}

// The guide in an office. Without a province the office blocks a machine itself, and otherwise it calls the province.
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useNode } from '../../../base/api/queries'
import type { CoveredDevice } from '../../../base/api/types'
import { pick, useWords } from '../../../base/i18n'
import { BlockForm } from '../../blocklist/BlockMachine'
import { Note } from '../../../base/ui/Note'
import { Loaded } from '../../../base/ui/Page'
import { ReplaceDialog } from './Guide'
import { Refound } from '../refound/Refound'
import { blocklistCalls } from '../../blocklist/calls'
import { replaceTexts } from './texts'

export function ReplaceAtOffice({ machine, close }: { machine: CoveredDevice; close: () => void }) {
  const { t, language } = useWords(replaceTexts)
  const api = useApi(blocklistCalls)
  const province = useNode().data?.province ?? ''
  const blocking = useQuery({ queryKey: ['blocking'], queryFn: api.blocking })
  const [blocked, setBlocked] = useState(false)
  const block = blocked ? (
    <Note tone="plain" title={t('block.done', { name: machine.name })} alert />
  ) : (
    <Loaded query={blocking}>
      {({ obstacle }) =>
        obstacle === undefined ? (
          <BlockForm machine={machine} close={close} done={() => setBlocked(true)} />
        ) : (
          <Note tone="wait">{pick(obstacle, language)}</Note>
        )
      }
    </Loaded>
  )
  const call = <Note tone="plain">{t('replace.call', { province })}</Note>
  return (
    <ReplaceDialog
      name={machine.name}
      main={machine.role === 'box'}
      revoked={machine.lost !== undefined}
      joined={province !== ''}
      controls={{
        revoke: block,
        retire: province === '' ? block : call,
        letter: call,
        refound: <Refound />,
      }}
      close={close}
    />
  )
}

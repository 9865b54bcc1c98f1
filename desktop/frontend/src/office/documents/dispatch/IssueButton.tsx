// Above a province's documents: sending another one to communes.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useApart, useNode, useRights } from '../../../base/api/queries'
import type { CollectionProps } from '../../../base/api/types'
import { lowerFirst } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { lazyComponent } from '../../../base/loading'
import { dispatchTexts } from './texts'

const IssueDialog = lazyComponent(() => import('./IssueDialog'), 'IssueDialog', { quiet: true })

export function IssueButton(props: CollectionProps) {
  const { t } = useWords(dispatchTexts)
  const [opened, setOpened] = useState(false)
  const node = useNode().data
  const apart = useApart()
  if (!useRights().may('write') || node?.role !== 'province') return null
  const issuer = apart ? node.province : `UBND ${lowerFirst(node.province)}`
  return (
    <>
      <Button onClick={() => setOpened(true)}>{t('dispatch.issue')}</Button>
      {opened && <IssueDialog {...props} issuer={issuer} onClose={() => setOpened(false)} />}
    </>
  )
}

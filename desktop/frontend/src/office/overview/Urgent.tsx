// Open work that is marked as urgent. It heads the meeting's sheet, and takes no room while there is none.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useWords } from '../../base/i18n'
import { useLeaderRows } from './queries'
import { Rows } from './Rows'
import { Awaited, Panel } from './Sheet'
import { overviewTexts } from './texts'

const few = 3
const most = 200

export function Urgent() {
  const { t } = useWords(overviewTexts)
  const [all, setAll] = useState(false)
  const urgent = useLeaderRows('urgent', most)
  if (urgent.isError) return <Awaited query={urgent} />
  const rows = urgent.data?.rows ?? []
  if (rows.length === 0) return null
  const rest = !all && rows.length > few && (
    <Button variant="subtle" size="compact-sm" onClick={() => setAll(true)}>
      {t('figures.firstOf', { n: few, all: urgent.data?.more ? urgent.data.total : rows.length })}
    </Button>
  )
  return (
    <Panel title={t('figures.urgent')} aside={rest}>
      <Rows title={t('figures.urgent')} rows={all ? rows : rows.slice(0, few)} empty="" />
    </Panel>
  )
}

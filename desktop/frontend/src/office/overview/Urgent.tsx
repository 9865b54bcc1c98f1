// Open work that is marked as urgent. It stands above everything else, and takes no room while there is none.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useWords } from '../../base/i18n'
import { useLeaderRows } from './queries'
import { Rows } from './Rows'
import { Awaited, Panel } from './Sheet'
import { overviewTexts } from './texts'

const few = 3
const most = 200

/** With a collection, only its records are shown. */
export function Urgent({ collection }: { collection?: string }) {
  const { t } = useWords(overviewTexts)
  const [all, setAll] = useState(false)
  const urgent = useLeaderRows('urgent', most)
  if (urgent.isError) return <Awaited query={urgent} />
  const rows = urgent.data?.rows.filter(({ task }) => collection === undefined || task.collection === collection) ?? []
  if (rows.length === 0) return null
  const rest = !all && rows.length > few && (
    <Button variant="subtle" size="compact-sm" onClick={() => setAll(true)}>
      {t('figures.firstOf', { n: few, all: urgent.data?.more ? urgent.data.total : rows.length })}
    </Button>
  )
  return (
    <Panel title={t('figures.urgent')} aside={rest}>
      <Rows rows={all ? rows : rows.slice(0, few)} empty="" />
    </Panel>
  )
}

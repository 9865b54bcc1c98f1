// Says that the imported lists miss a part of the period that some numbers count, and offers their import.
import { Button, Popover, Stack } from '@mantine/core'
import { useState } from 'react'
import { useNode, useRights } from '../../../base/api/queries'
import type { Today } from '../../../base/api/types'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import { Note } from '../../../base/ui/Note'
import { Link } from '../../../base/ui/router'
import { portalPaths } from './paths'
import { portalTexts } from './texts'

export type ShortSource = NonNullable<Today['short_sources']>[number]

type Props = { sources: ShortSource[] | null | undefined }

/** Stands beside numbers. A running period's list of the last week gets no mark. */
export function ShortMark({ sources }: Props) {
  const { t } = useWords(portalTexts)
  const [opened, setOpened] = useState(false)
  const short = sources?.filter(({ recent }) => !recent) ?? []
  const [first, second] = short
  if (first === undefined) return null
  const day = second === undefined && first.commune === undefined && (first.from ?? first.until)
  const words = day ? t(first.from ? 'portal.short.from' : 'portal.short.until', { day: showDate(day) }) : undefined
  return (
    <Popover opened={opened} onChange={setOpened} width={340} shadow="md" withArrow trapFocus returnFocus>
      <Popover.Target>
        <button type="button" data-short-lists onClick={() => setOpened(!opened)}>
          <Chip tone="wait">{words ?? t('portal.short.title')}</Chip>
        </button>
      </Popover.Target>
      <Popover.Dropdown mah="60vh" style={{ overflowY: 'auto' }}>
        <Reasons sources={short} />
      </Popover.Dropdown>
    </Popover>
  )
}

/** Stands first in a step that fixes numbers, and on a report that was sent with them. */
export function ShortNote({ sources, sent = false }: Props & { sent?: boolean }) {
  const { t } = useWords(portalTexts)
  if (!sources?.length) return null
  return (
    <Note tone="wait" title={t(sent ? 'portal.short.sent' : 'portal.short.title')}>
      <Reasons sources={sources} sent={sent} />
    </Note>
  )
}

function Reasons({ sources, sent = false }: { sources: ShortSource[]; sent?: boolean }) {
  const { t, label } = useWords(portalTexts)
  const writes = useRights().may('write')
  const mayImport = useNode().data?.role !== 'province' && writes && !sent
  return (
    <Stack gap={6} align="start">
      {sources.map(({ says }, i) => (
        <p key={i}>{label(says)}</p>
      ))}
      {mayImport && (
        <Button component={Link} to={portalPaths.portalList} variant="default" size="compact-sm">
          {t('portal.short.import')}
        </Button>
      )}
    </Stack>
  )
}

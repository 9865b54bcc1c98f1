// Each commune's phase and what it lacks, those nearest to their next phase first.
import { Button, NativeSelect, TextInput } from '@mantine/core'
import { useState } from 'react'
import { folded } from '../../base/format/fold'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { regionText } from '../monitor/words'
import { FormDialog } from '../../base/ui/Form'
import { Card } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import { useOrder } from './queries'
import { lackText } from './words'
import type { CommunePhase, Roadmap } from './calls'
import { watchPaths } from '../monitor/paths'
import { asksTexts } from '../requests/texts'
import { roadmapTexts } from './texts'

const few = 6

export function Communes({ page, all, showAll }: { page: Roadmap; all: boolean; showAll: () => void }) {
  const { t, language } = useWords(asksTexts, roadmapTexts)
  const order = useOrder()
  const [find, setFind] = useState('')
  const [noting, setNoting] = useState<CommunePhase | null>(null)
  const last = (c: CommunePhase) => c.phase === page.phases.length
  const rows = page.communes
    .map((c) => ({
      c,
      where: [
        c.region > 0 ? t('roadmap.region', { region: regionText(c.region) }) : '',
        t('roadmap.phase', { n: c.phase }),
      ].filter(Boolean),
      lacks: c.lacks.map((lack) => ({ ...lack, text: lackText(page.phases, lack, t, language) })),
    }))
    .filter(({ c, where, lacks }) =>
      folded([c.name, ...where, ...lacks.map(({ text }) => text)].join(' ')).includes(folded(find.trim())),
    )
    .sort((a, b) => Number(last(a.c)) - Number(last(b.c)) || a.lacks.length - b.lacks.length || a.c.phase - b.c.phase)
  const shown = all || find !== '' ? rows : rows.slice(0, few)
  type Row = (typeof rows)[number]
  const columns: Column<Row>[] = [
    {
      id: 'name',
      header: t('asks.commune'),
      width: '170px',
      value: ({ c }) => c.name,
      detail: ({ where }) => where.join(' · '),
    },
    {
      id: 'phase',
      header: t('roadmap.phaseField'),
      only: 'export',
      value: ({ c }) => t('roadmap.phaseSince', { n: c.phase, day: showDate(c.since) }),
    },
    {
      id: 'lacks',
      header: t('roadmap.lacks'),
      value: ({ lacks }) => lacks.map(({ text }) => text).join('; '),
      cell: ({ c, lacks }) =>
        c.ready !== ''
          ? t('roadmap.ready', { day: showDate(c.ready) })
          : lacks.map(({ check, text, since }) => (
              <p key={check}>
                {text} <small>{t('roadmap.since', { day: showDate(since) })}</small>
              </p>
            )),
    },
    {
      id: 'actions',
      header: '',
      kind: 'actions',
      cell: ({ c }) => (
        <>
          {c.ready !== '' && !last(c) && (
            <Button
              variant="default"
              disabled={order.isPending}
              onClick={() => order.mutate({ do: 'set', communes: [c.code], phase: c.phase + 1 })}
            >
              {t('roadmap.raise', { n: c.phase + 1 })}
            </Button>
          )}
          <Button variant="default" aria-label={t('roadmap.noteOf', { name: c.name })} onClick={() => setNoting(c)}>
            {t('roadmap.note')}
          </Button>
        </>
      ),
    },
  ]
  const search = (
    <TextInput
      w={220}
      aria-label={t('roadmap.find')}
      placeholder={t('roadmap.find')}
      value={find}
      onChange={(e) => setFind(e.currentTarget.value)}
    />
  )
  const more = shown.length < rows.length
  return (
    <Card flush title={t('roadmap.next')} aside={search}>
      <Table
        hideHeader
        exportable={!more}
        label={t('roadmap.title')}
        columns={columns}
        rows={shown}
        error={order.error}
        empty={t(page.communes.length === 0 ? 'roadmap.nobody' : 'roadmap.noMatch')}
        rowKey={({ c }) => c.code}
        href={({ c }) => watchPaths.office(c.code)}
        rowProps={({ c }) => ({ 'data-commune': c.code })}
        footer={
          more && (
            <Button variant="default" onClick={showAll}>
              {t('roadmap.all', { n: rows.length })}
            </Button>
          )
        }
      />
      {noting !== null && <NoteForm page={page} commune={noting} close={() => setNoting(null)} />}
    </Card>
  )
}

function NoteForm({ page, commune, close }: { page: Roadmap; commune: CommunePhase; close: () => void }) {
  const { t, label } = useWords(roadmapTexts)
  const order = useOrder()
  const [trained, setTrained] = useState(String(commune.trained))
  const [phase, setPhase] = useState(commune.phase)
  const submit = () => {
    // A wave may have moved the commune while this was open.
    order.mutate(
      { do: 'set', communes: [commune.code], trained: Number(trained), ...(phase === commune.phase ? {} : { phase }) },
      { onSuccess: close },
    )
  }
  return (
    <FormDialog title={commune.name} onClose={close} mutation={order} noValidate={false} onSubmit={submit}>
      <TextInput
        data-autofocus
        type="number"
        required
        min={0}
        max={1000}
        label={t('roadmap.trained')}
        value={trained}
        onChange={(e) => setTrained(e.currentTarget.value)}
      />
      <NativeSelect
        label={t('roadmap.phaseField')}
        description={t('roadmap.phaseHint')}
        data={page.phases.map((one, i) => ({ value: String(i + 1), label: `${i + 1} · ${label(one.label)}` }))}
        value={phase}
        onChange={(e) => setPhase(Number(e.currentTarget.value))}
      />
    </FormDialog>
  )
}

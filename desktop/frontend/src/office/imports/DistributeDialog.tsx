// A province's list with a column of communes: choose the file, see what each commune would get, and send it.
import { Button, Checkbox } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useWrite } from '../../base/api/queries'
import { showCount } from '../../base/format/number'
import { capital } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { useNotice } from '../../base/ui/notices'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import { FileChooser } from './FileChooser'
import { ImportTabs } from './ImportTabs'
import { FileNotes } from './FileNotes'
import { listContent } from './listContent'
import { FileLayout } from './FileLayout'
import { useAcceptance, withoutQuestions } from './useAcceptance'
import type { CommuneList, Distribution, Layout, SheetChoice } from './calls'
import { importsTexts } from './texts'

type Kind = 'staff' | 'rows'
type Props = { kind: Kind; distribute: (list: CommuneList) => Promise<Distribution>; onClose: () => void }

const total = (list: Distribution, count: 'new' | 'known' | 'others') =>
  list.communes.reduce((sum, one) => sum + one[count], 0)

export function DistributeButton(props: Omit<Props, 'onClose'>) {
  const { t } = useWords(importsTexts)
  const [open, setOpen] = useState(false)
  return (
    <>
      <Button variant="default" onClick={() => setOpen(true)}>
        {t(`communeLists.${props.kind}.title`)}
      </Button>
      {open && <DistributeDialog {...props} onClose={() => setOpen(false)} />}
    </>
  )
}

export function DistributeDialog({ kind, distribute, onClose }: Props) {
  const { t, language } = useWords(importsTexts)
  const notice = useNotice()
  const counts = (list: Distribution) => ({
    rows: showCount(total(list, 'new'), language),
    communes: list.communes.filter((share) => share.new > 0).length,
  })
  const send = useWrite([], (asked: CommuneList) => distribute({ ...asked, send: true }), {
    gcTime: 0,
    onSuccess: (sent) => {
      notice(t('communeLists.sent', counts(sent)))
      onClose()
    },
  })
  // The box and the layout stay while the preview is read again, so that they keep the focus.
  const [similarRows, setSimilarRows] = useState(0)
  const [layout, setLayout] = useState<Layout>()
  const preview = useMutation({
    gcTime: 0,
    mutationFn: async ({ file, similar, sheets }: { file: File; similar: boolean; sheets: SheetChoice[] }) => {
      send.reset()
      const asked = { content: await listContent(file, t), sheets, ...(similar && { similar }) }
      return { asked, list: await distribute(asked) }
    },
    onSettled: (answer) => setSimilarRows(answer?.list.similar ?? 0),
  })
  const [list, chosen] = [preview.data?.list, preview.variables]
  const acceptance = useAcceptance(chosen?.file, layout)
  const read = (next: NonNullable<typeof chosen>) => {
    if (next.file !== chosen?.file) setLayout(undefined)
    preview.mutate(next, { onSuccess: (answer) => setLayout(answer.list.layout) })
  }
  // A list of officers also withdraws the proposals that it no longer has.
  const changes = list !== undefined && total(list, 'new') + (kind === 'staff' ? total(list, 'others') : 0) > 0
  return (
    <FormDialog
      title={t(`communeLists.${kind}.title`)}
      size="xl"
      onClose={onClose}
      mutation={send}
      disabled={!changes || acceptance.waits}
      submitLabel={
        changes && total(list, 'new') > 0 ? t('communeLists.sendRows', counts(list)) : t('communeLists.send')
      }
      onSubmit={() => preview.data !== undefined && send.mutate(preview.data.asked)}
    >
      {chosen === undefined && <p>{t(`communeLists.${kind}.hint`)}</p>}
      <div>
        <FileChooser
          pick={(file) => file !== null && read({ file, sheets: [], similar: false })}
          first={list === undefined}
          disabled={send.isPending}
        />{' '}
        {chosen?.file.name}
      </div>
      {similarRows > 0 && chosen !== undefined && (
        <Checkbox
          label={t('communeLists.similar', { n: similarRows })}
          description={t('communeLists.similarHint')}
          checked={chosen.similar}
          disabled={send.isPending}
          onChange={() => read({ ...chosen, similar: !chosen.similar })}
        />
      )}
      <FileLayout
        oneSheet={kind === 'rows'}
        layout={layout}
        choices={chosen?.sheets}
        choose={(sheets) => chosen !== undefined && read({ ...chosen, sheets })}
        acceptance={acceptance}
        disabled={send.isPending}
      />
      {preview.isPending && <Reading />}
      {preview.isError && <ProblemNote error={preview.error} title={t('sheets.unreadable')} />}
      {list !== undefined && <Shares kind={kind} list={list} />}
    </FormDialog>
  )
}

function Shares({ kind, list }: { kind: Kind; list: Distribution }) {
  const { t, label } = useWords(importsTexts)
  const shares: Column<Distribution['communes'][number]>[] = [
    { id: 'name', header: t('figures.commune'), sortable: 'asc', value: ({ name }) => name },
    { id: 'new', header: t('communeLists.new'), kind: 'number', sortable: 'desc', value: (share) => share.new },
    { id: 'known', header: t('communeLists.known'), kind: 'number', sortable: 'desc', value: ({ known }) => known },
    {
      id: 'others',
      header: t(`communeLists.${kind}.others`),
      kind: 'number',
      sortable: 'desc',
      value: ({ others }) => others,
    },
  ]
  const omissions: Column<Distribution['omitted'][number]>[] = [
    {
      id: 'rows',
      header: t('communeLists.row'),
      value: ({ rows, count }) => rows.join(', ') + (count > rows.length ? `… (${count})` : ''),
    },
    { id: 'value', header: t('communeLists.value'), value: ({ value }) => value },
    { id: 'reason', header: t('communeLists.reason'), value: ({ reason }) => capital(label(reason)) },
  ]
  const omitted = list.omitted.reduce((sum, { count }) => sum + count, 0)
  const mayDouble = kind === 'rows' && list.communes.some((share) => share.new > 0 && share.others > 0)
  const tabOf = (count: 'new' | 'known' | 'others', title: string) => ({
    count: total(list, count),
    label: title,
    content: (
      <Table
        label={title}
        columns={shares}
        rows={list.communes.filter((share) => share[count] > 0)}
        rowKey={({ code }) => code}
        empty={t('importing.noRows')}
      />
    ),
  })
  return (
    <ImportTabs
      questions={{
        count: omitted,
        label: t('communeLists.omitted'),
        content: (
          <Table
            label={t('communeLists.omitted')}
            columns={omissions}
            rows={list.omitted}
            rowKey={(_, index) => index}
            empty={t('importing.noRows')}
            footer={omitted > 0 && t('communeLists.omittedHint')}
          />
        ),
      }}
      added={tabOf('new', t('communeLists.new'))}
      changed={tabOf('others', t(`communeLists.${kind}.others`))}
      same={tabOf('known', t('communeLists.known'))}
      notes={
        <>
          {mayDouble && <Note tone="wait">{t('communeLists.mayDouble')}</Note>}
          <FileNotes notes={withoutQuestions(list.notes, list.layout)} tone={kind === 'rows' ? 'wait' : 'plain'} />
        </>
      }
    />
  )
}

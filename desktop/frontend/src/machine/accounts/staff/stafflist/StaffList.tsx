// Officers from a list: an office's own file or its province's proposals, and the province's file for all communes.
import { Button, Checkbox, MultiSelect } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useNode, useWrite } from '../../../../base/api/queries'
import type { Schema } from '../../../../base/api/types'
import { capital, dotted } from '../../../../base/format/text'
import { useWords } from '../../../../base/i18n'
import { FormDialog } from '../../../../base/ui/Form'
import { useNotice } from '../../../../base/ui/notices'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import { Reading } from '../../../../base/ui/Reading'
import { Table, type Column } from '../../../../base/ui/Table'
import { useAtCentre } from '../../../../feature/network/level'
import { DistributeButton } from '../../../../office/imports/DistributeDialog'
import { FileChooser } from '../../../../office/imports/FileChooser'
import { FileNotes } from '../../../../office/imports/FileNotes'
import { ImportTabs } from '../../../../office/imports/ImportTabs'
import { listContent } from '../../../../office/imports/listContent'
import { FileLayout } from '../../../../office/imports/FileLayout'
import { useAcceptance } from '../../../../office/imports/useAcceptance'
import type { Layout, SheetChoice } from '../../../../office/imports/calls'
import { type StaffRow, staffListCalls } from './calls'
import { officersTexts } from '../texts'
import { importsTexts } from '../../../../office/imports/texts'
import { staffListTexts } from './texts'

type Props = { schema: Schema; onAdded?: () => void }

/** The buttons that lead to the lists, among the actions of the officers' page. */
export function StaffList(props: Props) {
  const api = useApi(staffListCalls)
  const role = useNode().data?.role
  const atCentre = useAtCentre()
  if (role === undefined || atCentre) return null
  return role === 'province' ? (
    <DistributeButton kind="staff" distribute={api.proposeStaff} />
  ) : (
    <ForOffice {...props} />
  )
}

function ForOffice(props: Props) {
  const { t } = useWords(staffListTexts)
  const api = useApi(staffListCalls)
  const [start, setStart] = useState<StaffRow[]>()
  const proposals = useQuery({ queryKey: ['office', 'staffProposals'], queryFn: () => api.previewStaff({}) })
  const proposed = proposals.data?.rows ?? []
  const waiting = proposed.filter(({ state, reviewed }) => state === 'new' && reviewed !== true).length
  return (
    <>
      {waiting > 0 && (
        <Button variant="default" onClick={() => setStart(proposed)}>
          {t('staffList.proposed', { count: waiting })}
        </Button>
      )}
      <Button variant="default" onClick={() => setStart([])}>
        {t('staffList.title')}
      </Button>
      {start !== undefined && <Review {...props} start={start} onClose={() => setStart(undefined)} />}
    </>
  )
}

function Review({ schema, start, onAdded, onClose }: Props & { start: StaffRow[]; onClose: () => void }) {
  const { t } = useWords(staffListTexts, importsTexts)
  const api = useApi(staffListCalls)
  const notice = useNotice()
  const [rows, setRows] = useState(start)
  const fromProvince = start.length > 0
  const accept = useWrite(['office'], api.acceptStaff)
  // Given to `mutate`, it runs once the officers have been read again, so the new ones are there for their slips.
  const onSuccess = ({ added }: { added: string[] }) => {
    notice(added.length > 0 ? t('staffList.added', { count: added.length }) : t('officers.saved'))
    onClose()
    if (added.length > 0) onAdded?.()
  }
  const preview = useMutation({
    gcTime: 0,
    mutationFn: async ({ file, sheets }: { file: File; sheets: SheetChoice[] }) =>
      api.previewStaff({ content: await listContent(file, t), sheets }),
    onMutate: () => {
      setRows([])
      accept.reset()
    },
  })
  const chosen = preview.variables
  // The layout stays while the file is read again, so that it keeps the focus.
  const [layout, setLayout] = useState<Layout>()
  const acceptance = useAcceptance(chosen?.file, layout)
  const read = (file: File, sheets: SheetChoice[]) => {
    if (file !== chosen?.file) setLayout(undefined)
    preview.mutate({ file, sheets }, { onSuccess: (list) => (setRows(list.rows), setLayout(list.layout)) })
  }
  const ticked = rows.filter(({ add }) => add)
  const submitLabel = () => {
    if (ticked.length > 0) return t('staffList.add', { count: ticked.length })
    return t(fromProvince ? 'staffList.dismiss' : 'form.save')
  }
  return (
    <FormDialog
      title={t(fromProvince ? 'staffList.proposals' : 'staffList.title')}
      size="xl"
      onClose={onClose}
      mutation={accept}
      enterSubmits={false}
      disabled={rows.length === 0 || acceptance.waits || ticked.some(({ roles }) => roles.length === 0)}
      submitLabel={submitLabel()}
      onSubmit={() => accept.mutate(rows, { onSuccess })}
    >
      {chosen === undefined && <p>{t(fromProvince ? 'staffList.proposalsHint' : 'staffList.hint')}</p>}
      {!fromProvince && (
        <div>
          <FileChooser
            pick={(file) => file !== null && read(file, [])}
            first={rows.length === 0}
            disabled={accept.isPending}
          />{' '}
          {chosen?.file.name}
        </div>
      )}
      <FileLayout
        layout={layout}
        choices={chosen?.sheets}
        choose={(sheets) => chosen !== undefined && read(chosen.file, sheets)}
        acceptance={acceptance}
        disabled={accept.isPending}
      />
      {preview.isPending && <Reading />}
      {preview.isError && <ProblemNote error={preview.error} title={t('sheets.unreadable')} />}
      {(fromProvince || preview.isSuccess) && (
        <People schema={schema} read={preview.data?.rows ?? start} rows={rows} setRows={setRows} />
      )}
      <FileNotes notes={preview.data?.notes ?? []} />
    </FormDialog>
  )
}

function tabOf({ state, roles, doubt, namesake }: StaffRow) {
  if (state === 'present' || state === 'left') return state
  return state === 'new' && roles.length > 0 && doubt === undefined && namesake !== true ? 'added' : 'questions'
}

/** A row stays in the tab that it had when it was `read`, also after she has answered. */
type PeopleProps = { schema: Schema; read: StaffRow[]; rows: StaffRow[]; setRows: (rows: StaffRow[]) => void }

function People({ schema, read, rows, setRows }: PeopleProps) {
  const { t, label } = useWords(officersTexts, staffListTexts, importsTexts)
  const change = (row: StaffRow, to: Partial<StaffRow>) =>
    setRows(rows.map((other) => (other === row ? { ...row, ...to } : other)))
  const remark = ({ state, fault, doubt, namesake, reviewed, roles }: StaffRow) =>
    dotted(
      fault !== undefined && capital(label(fault)),
      doubt !== undefined && capital(label(doubt)),
      state === 'new' && reviewed === true && t('staffList.dismissed'),
      state === 'new' && roles.length === 0 && t('staffList.noRole'),
      namesake === true && t('staffList.namesake'),
    )
  const columns: Column<StaffRow>[] = [
    {
      id: 'name',
      header: t('officers.name'),
      cell: (row) =>
        row.state === 'new' ? (
          <Checkbox label={row.name} checked={row.add} onChange={() => change(row, { add: !row.add })} />
        ) : (
          row.name
        ),
      detail: ({ row, post }) => dotted(row !== undefined && t('sheets.row', { row }), post),
    },
    {
      id: 'roles',
      header: t('officers.roles'),
      width: '32%',
      cell: (row) =>
        row.state === 'new' && (
          <MultiSelect
            aria-label={`${t('officers.roles')}: ${row.name}`}
            data={schema.roles.map((role) => ({ value: role.id, label: label(role.label) }))}
            value={row.roles}
            onChange={(roles) => change(row, { roles, add: roles.length > 0 })}
            error={row.add && row.roles.length === 0 ? t('officers.needRole') : undefined}
          />
        ),
    },
    { id: 'remark', header: t('staffList.remark'), value: remark },
  ]
  const tab = (name: ReturnType<typeof tabOf>) => {
    const own = rows.filter((row, i) => tabOf(read[i] ?? row) === name)
    const content = (
      <Table
        key={name}
        allRows
        label={t('staffList.title')}
        columns={columns}
        rows={own}
        empty={t(rows.length === 0 ? 'staffList.nobody' : 'importing.noRows')}
        rowKey={(_, index) => index}
        rowProps={({ state }) => ({ 'data-state': state })}
      />
    )
    return { count: own.length, content }
  }
  // The roles were guessed, so she sees them even while the questions are open.
  const guessed = rows.filter((row, i) => row.add && tabOf(read[i] ?? row) === 'added').flatMap(({ roles }) => roles)
  const byRole = schema.roles.map((role) => {
    const n = guessed.filter((id) => id === role.id).length
    return n > 0 && `${label(role.label)}: ${n}`
  })
  return (
    <ImportTabs
      questions={tab('questions')}
      added={{ ...tab('added'), label: t('staffList.fresh'), note: dotted(...byRole) }}
      changed={{ ...tab('left'), label: t('staffList.left') }}
      same={{ ...tab('present'), label: t('staffList.present') }}
    />
  )
}

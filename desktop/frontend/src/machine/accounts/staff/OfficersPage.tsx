// Who works at the office. Nobody is taken away: who leaves keeps their name beside what they saved.
import { Button, Checkbox, Select, TextInput } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../../../base/api/idempotency'
import { useApart, useApi, useAtProvince, useNode } from '../../../base/api/queries'
import type { OfficeOfficer, Schema } from '../../../base/api/types'
import { useNotice } from '../../../base/ui/notices'
import { dotted } from '../../../base/format/text'
import { officeDay, showDate, showMoment } from '../../../base/format/time'
import { useWords, type Translate } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { Form } from '../../../base/ui/Form'
import { Icon } from '../../../base/ui/icons'
import { MoreMenu } from '../../../base/ui/MoreMenu'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Table, type Column } from '../../../base/ui/Table'
import { OfficerLimits, type Limits } from './OfficerLimits'
import { Part } from '../../../base/ui/Part'
import { useSetting } from '../../../base/api/settings'
import { withheldAtFirst } from './rights'
import { CodeForm } from './CodeForm'
import { CollisionForm } from './Collisions'
import { ReviewForm } from './Reviews'
import { SlipsNote } from '../passwords/Slips'
import { useAtCentre } from '../../../feature/network/level'
import { Readers } from '../readers/Readers'
import { StaffList } from './stafflist/StaffList'
import { StillUnlocks } from './StillUnlocks'
import { Handover, useMayHandOver } from '../../../office/registers/batch/Handover'
import { protectionCalls } from '../../keys/protection/calls'
import { type NameCollision, type OfficerFields, type OfficerReview, type SignInCode, officersCalls } from './calls'
import { batchTexts } from '../../../office/registers/batch/texts'
import { officersTexts } from './texts'
import { useRoles } from './useRoles'

type Open = {
  what: 'form' | 'leave' | 'work' | 'code' | 'collision' | 'review'
  officer: OfficeOfficer | null
  code?: SignInCode
  collision?: NameCollision
  review?: OfficerReview
}

export function OfficersPage({ schema }: { schema: Schema }) {
  const { t } = useWords(officersTexts)
  const officers = useSetting(officersCalls, 'officeOfficers')
  const [open, setOpen] = useState<Open | null>(null)
  const [printing, setPrinting] = useState(false)
  const atCentre = useAtCentre()
  const apart = useApart()
  const namesReaders = useAtProvince() && !atCentre && !apart
  const close = () => setOpen(null)
  return (
    <Part
      title={t('settings.officers')}
      hint={t('settings.officersHint')}
      action={
        <>
          <StaffList schema={schema} onAdded={() => setPrinting(true)} />
          <Button leftSection={<Icon name="plus" />} onClick={() => setOpen({ what: 'form', officer: null })}>
            {t('officers.add')}
          </Button>
        </>
      }
    >
      <SlipsNote officers={officers.data ?? []} open={printing} setOpen={setPrinting} />
      <Officers schema={schema} officers={officers.data} error={officers.error} open={setOpen} />
      {namesReaders && <Readers />}
      <Dialog
        opened={open !== null}
        onClose={close}
        size="lg"
        title={open === null ? '' : titleOf(open, t)}
        closeOnClickOutside={false}
      >
        {open?.what === 'form' && (
          <OfficerForm
            schema={schema}
            officer={open.officer}
            others={officers.data ?? []}
            onDone={close}
            onAdded={(officer, code) => setOpen({ what: 'code', officer, code })}
          />
        )}
        {open?.what === 'leave' && open.officer !== null && (
          <Leave schema={schema} officer={open.officer} onDone={close} />
        )}
        {open?.what === 'work' && open.officer !== null && (
          <Handover
            schema={schema}
            officer={open.officer.id}
            why={open.officer.left === null ? 'away' : 'left'}
            standIn={open.officer.stand_in}
            onClose={close}
          />
        )}
        {open?.collision !== undefined && <CollisionForm schema={schema} collision={open.collision} onDone={close} />}
        {open?.review !== undefined && <ReviewForm review={open.review} onDone={close} />}
        {open?.what === 'code' && open.officer !== null && (
          <CodeForm officer={open.officer} first={open.code} onDone={close} />
        )}
      </Dialog>
    </Part>
  )
}

function titleOf({ what, officer }: Open, t: Translate<typeof officersTexts>): string {
  if (officer === null) return t('officers.add')
  if (what === 'collision') return t('collision.title')
  if (what === 'review') return t('officerReview.open')
  if (what === 'code') return t('officers.codeFor', { name: officer.name })
  if (what === 'work') return t('batch.handOverOf', { name: officer.name })
  return what === 'leave'
    ? t(officer.left === null ? 'officers.leave' : 'officers.back')
    : t('officers.change', { name: officer.name })
}

type OfficersProps = {
  schema: Schema
  officers: OfficeOfficer[] | undefined
  error: unknown
  open: (what: Open) => void
}

function Officers({ schema, officers, error, open }: OfficersProps) {
  const { t } = useWords(officersTexts)
  const allRoles = useRoles(schema)
  const collisions = useSetting(officersCalls, 'nameCollisions').data
  const collisionOf = (id: string) => collisions?.find((one) => one.id === id)
  const reviews = useSetting(officersCalls, 'officerReviews').data
  const reviewOf = (id: string) => reviews?.find((one) => one.officer === id)
  const roles = (officer: OfficeOfficer) =>
    allRoles.filter(({ id }) => officer.roles.includes(id)).map(({ name }) => name)
  const columns: Column<OfficeOfficer>[] = [
    {
      id: 'name',
      header: t('officers.name'),
      value: ({ id, name }) => {
        const collision = collisionOf(id)
        return collision?.undecided === true ? collision.people.map((one) => one.name).join(' / ') : name
      },
      detail: (officer) => dotted(officer.post, roles(officer).join(', ')),
    },
    {
      id: 'seen',
      header: t('officers.seen'),
      width: '27%',
      // Older programs forgot the last sign-in of an officer who left, so of her "never" may be untrue.
      value: ({ last_seen_ms: at, left }) =>
        at === null ? (left === null ? t('officers.never') : null) : showMoment(at),
      detail: ({ id, left }) => {
        if (collisionOf(id)?.retired === true) return t('collision.retired', { id })
        if (reviewOf(id) !== undefined) return t('officerReview.waits', { id })
        if (left !== null) return t('officers.left', { day: showDate(left) })
        return (
          <>
            {t('officers.signsInAs')} <span style={{ display: 'inline-block' }}>{id}</span>
          </>
        )
      },
    },
    {
      id: 'actions',
      header: '',
      kind: 'actions',
      cell: (officer) => (
        <Actions officer={officer} collision={collisionOf(officer.id)} review={reviewOf(officer.id)} open={open} />
      ),
    },
  ]
  return (
    <Table
      label={t('settings.officers')}
      columns={columns}
      rows={officers}
      error={error}
      rowKey={({ id }) => id}
      rowProps={({ id, left }) => ({ 'data-officer': id, tone: left === null ? undefined : 'muted' })}
    />
  )
}

type ActionsProps = {
  officer: OfficeOfficer
  collision: NameCollision | undefined
  review: OfficerReview | undefined
  open: (what: Open) => void
}

function Actions({ officer, collision, review, open }: ActionsProps) {
  const { t } = useWords(officersTexts, batchTexts)
  const mayHandOver = useMayHandOver()
  const isOrdinary = collision === undefined || !(collision.undecided || collision.retired)
  const handOver = { label: t('batch.handOver'), run: () => open({ what: 'work', officer }) }
  const leave = {
    label: t(officer.left === null ? 'officers.leave' : 'officers.back'),
    run: () => open({ what: 'leave', officer }),
  }
  if (review !== undefined)
    return <Button onClick={() => open({ what: 'review', officer, review })}>{t('officerReview.open')}</Button>
  return (
    <>
      {collision !== undefined && collision.people.length > 0 && (
        <Button
          variant={collision.undecided ? 'filled' : 'default'}
          onClick={() => open({ what: 'collision', officer, collision })}
        >
          {t(collision.undecided ? 'collision.settle' : 'collision.separate')}
        </Button>
      )}
      {isOrdinary && officer.left === null && (
        <Button variant="default" onClick={() => open({ what: 'code', officer })}>
          {t('officers.code')}
        </Button>
      )}
      {isOrdinary && (
        <Button
          variant="default"
          onClick={() => open({ what: 'form', officer })}
          aria-label={t('officers.change', { name: officer.name })}
        >
          {t('record.edit')}
        </Button>
      )}
      <MoreMenu actions={[...(mayHandOver ? [handOver] : []), ...(isOrdinary ? [leave] : [])]} />
    </>
  )
}

function useSaveOfficer(onDone?: () => void) {
  const { t } = useWords()
  const api = useApi(officersCalls)
  const client = useQueryClient()
  const notice = useNotice()
  return useMutation({
    mutationFn: ({ id, ...fields }: OfficerFields & { id: string; left?: string }) => api.changeOfficer(id, fields),
    onSuccess: () => {
      void client.invalidateQueries({ queryKey: ['office'] })
      notice(t('officers.saved'))
      onDone?.()
    },
  })
}

type FormProps = {
  schema: Schema
  officer: OfficeOfficer | null
  others: OfficeOfficer[]
  onDone: () => void
  onAdded: (officer: OfficeOfficer, code: SignInCode) => void
}

function OfficerForm({ schema, officer, others, onDone, onAdded }: FormProps) {
  const { t } = useWords(officersTexts)
  const allRoles = useRoles(schema)
  const api = useApi(officersCalls)
  const once = useSendOnce()
  const client = useQueryClient()
  const [name, setName] = useState(officer?.name ?? '')
  const [post, setPost] = useState(officer?.post ?? '')
  const [roles, setRoles] = useState(officer?.roles ?? [])
  const [fields, setFields] = useState(officer?.fields ?? [])
  const [limits, setLimits] = useState<Limits>({})
  const atProvince = useAtProvince()
  const [standIn, setStandIn] = useState(officer?.stand_in ?? '')
  const [tried, setTried] = useState(false)
  const change = useSaveOfficer(onDone)
  const add = useMutation({
    mutationFn: (body: OfficerFields) => once(body, (key) => api.addOfficer(body, key)),
    onSuccess: ({ officer: added, ...code }) => {
      void client.invalidateQueries({ queryKey: ['office'] })
      onAdded(added, code)
    },
  })
  const submit = () => {
    setTried(true)
    if (name.trim() === '' || roles.length === 0) return
    const said = { name: name.trim(), post: post.trim(), roles, fields, stand_in: standIn, ...limits }
    if (officer === null) add.mutate({ withheld: withheldAtFirst(schema, roles), ...said })
    else change.mutate({ ...said, id: officer.id, ...(officer.left === null ? {} : { left: officer.left }) })
  }
  return (
    <Form
      onSubmit={submit}
      mutation={officer === null ? add : change}
      submitLabel={officer === null ? t('officers.add') : undefined}
      onCancel={onDone}
    >
      <TextInput
        label={t('officers.name')}
        value={name}
        onChange={(e) => setName(e.currentTarget.value)}
        name="name"
        autoComplete="off"
        data-autofocus
        error={tried && name.trim() === '' ? t('form.required') : undefined}
      />
      <TextInput label={t('officers.post')} value={post} onChange={(e) => setPost(e.currentTarget.value)} name="post" />
      <Checkbox.Group
        label={t('officers.roles')}
        value={roles}
        onChange={setRoles}
        error={tried && roles.length === 0 ? t('officers.needRole') : undefined}
      >
        {allRoles.map((role) => (
          <Checkbox key={role.id} value={role.id} label={role.name} description={role.hint} mt={6} />
        ))}
      </Checkbox.Group>
      <OfficerLimits {...{ schema, officer, roles, fields, setFields, limits, setLimits, atProvince }} />
      <Select
        label={t('officers.standIn')}
        placeholder={t('officers.nobody')}
        data={others
          .filter(({ id, left }) => left === null && id !== officer?.id)
          .map(({ id, name: other }) => ({ value: id, label: other }))}
        value={standIn === '' ? null : standIn}
        onChange={(id) => setStandIn(id ?? '')}
        clearable
      />
    </Form>
  )
}

/** She is disabled before her work is handed over, so that none is moved if the office can't do without her. */
function Leave({ schema, officer, onDone }: { schema: Schema; officer: OfficeOfficer; onDone: () => void }) {
  const { t } = useWords(officersTexts)
  const now = useNode().data?.now_ms
  const change = useSaveOfficer()
  const holders = useQuery({
    queryKey: ['office', 'holders'],
    queryFn: useApi(protectionCalls).machineHolders,
    gcTime: 0,
  })
  const { id, name, roles, fields, stand_in } = officer
  const left = officer.left === null && now !== undefined ? { left: officeDay(now) } : {}
  const save = (onSuccess: () => void) => change.mutate({ id, name, roles, fields, stand_in, ...left }, { onSuccess })
  if (officer.left !== null)
    return <Form onSubmit={() => save(onDone)} mutation={change} submitLabel={t('officers.back')} onCancel={onDone} />
  const isPending = change.isPending || holders.isPending // The warning comes first.
  const first = { label: t('officers.leave'), save, isPending, error: change.error }
  return (
    <Handover schema={schema} officer={id} why="left" standIn={stand_in} first={first} onClose={onDone}>
      <p>{t('officers.leaving', { name })}</p>
      {holders.isError && <ProblemNote error={holders.error} />}
      <StillUnlocks officer={officer} machines={holders.data ?? []} />
    </Handover>
  )
}

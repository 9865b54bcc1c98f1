// Carrying by USB: which USB drive, what lies on it, for whom, and one button for both ways.
import { Checkbox, Radio, TextInput } from '@mantine/core'
import { useEffect, useRef, useState } from 'react'
import { useSearch } from 'wouter'
import { useApi, useAtProvince, useWrite } from '../../base/api/queries'
import type { StickPlace } from '../../base/api/types'
import { showBytes, showCount } from '../../base/format/number'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import { CertifyDrive } from '../../server/province/Certify'
import css from './stick.module.css'
import { useStick, useSticks } from './queries'
import { type StickFile, type StickReader, type StickSwapped, usbDriveCalls } from './calls'
import { Readers } from './Readers'
import { usbDriveTexts } from './texts'

/** A server with more machines than this has a search in place of their list. */
const mostListed = 8

export function StickPage() {
  const { t } = useWords(usbDriveTexts)
  const places = useSticks()
  const [chosen, setChosen] = useState<string | null>(null)
  const [typed, setTyped] = useState('')
  const [marked, setMarked] = useState<Record<string, boolean>>({})
  const [goOn, setGoOn] = useState(false)
  const swap = useWrite([], useApi(usbDriveCalls).swapStick)
  const sticks = places.data?.sticks ?? []
  // A USB drive that is plugged in alone needs no choosing; one that was pulled is chosen no more.
  const plugged = sticks.some((stick) => stick.path === chosen) ? chosen : null
  const path =
    typed.trim() !== '' ? typed.trim() : (plugged ?? (sticks.length === 1 ? (sticks[0]?.path ?? null) : null))
  const readers = places.data?.readers ?? []
  // A commune's PCs get the province's data from their main machine. A PC's own drive is answered anyway.
  const atProvince = useAtProvince()
  const many = atProvince && readers.length > mostListed
  const commune = new URLSearchParams(useSearch()).get('commune')
  const proposed = (reader: StickReader) => {
    if (!atProvince) return reader.proposed
    const isMain = reader.role !== 'laptop'
    const sendsDrives = reader.uses_drives === true
    if (commune !== null) return reader.key && reader.commune === commune && (isMain || sendsDrives)
    return (reader.proposed && isMain) || (reader.key && sendsDrives && !reader.connected)
  }
  const to = readers.filter((reader) => marked[reader.device] ?? proposed(reader)).map((reader) => reader.device)
  const submit = () => path !== null && swap.mutate({ path, to, ...(goOn ? { go_on: true } : {}) })
  const done = swap.data
  const asks = (useStick(path ?? '', path !== null).data?.asks ?? []).length > 0
  // What came of a USB drive stays when that is pulled, not over another one.
  const told = path === null || path === swap.variables?.path
  return (
    <Page title={t('stick.title')} lead={t('stick.explain')} width="narrow" query={places}>
      {({ ready }) => (
        <>
          <Form
            onSubmit={submit}
            busy={swap.isPending}
            error={told ? swap.error : null}
            errorTitle={t('stick.failed')}
            disabled={path === null}
            submitLabel={t('stick.swap')}
            busyLabel={t('stick.working')}
            enterSubmits={!many}
            submitProps={{ 'data-action': 'swap' }}
            actions={
              <small role={swap.isPending ? 'status' : undefined} className={css.quiet}>
                {swap.isPending
                  ? t('stick.dontPull')
                  : path === null
                    ? t('stick.plugIn')
                    : many && t('stick.chosen', { n: to.length })}
              </small>
            }
          >
            {!ready && <Note tone="wait">{t('stick.noKey')}</Note>}
            <Sticks sticks={sticks} path={path} typed={typed} choose={setChosen} type={setTyped} />
            <Readers {...{ readers, many, to, marked }} mark={(device, on) => setMarked({ ...marked, [device]: on })} />
            {path !== null && <Contents path={path} />}
            {done?.written.some((one) => one.more) === true && (
              <Checkbox
                label={t('stick.goOn')}
                checked={goOn}
                onChange={(event) => setGoOn(event.currentTarget.checked)}
              />
            )}
          </Form>
          {path !== null && <CertifyDrive key={path} path={path} />}
          {told && done !== undefined && <Done done={done} asks={asks} />}
        </>
      )}
    </Page>
  )
}

type SticksProps = {
  sticks: StickPlace[]
  path: string | null
  typed: string
  choose: (path: string) => void
  type: (path: string) => void
}

function Sticks({ sticks, path, typed, choose, type }: SticksProps) {
  const { t, language } = useWords(usbDriveTexts)
  return (
    <Card>
      <Radio.Group
        value={typed.trim() === '' ? (path ?? '') : ''}
        onChange={choose}
        label={t('stick.which')}
        name="stick"
      >
        {sticks.length === 0 && <p className={css.quiet}>{t('stick.none')}</p>}
        <div className={css.choices}>
          {sticks.map((stick) => (
            <Radio
              key={stick.path}
              value={stick.path}
              label={`${stick.label} · ${t('stick.free', { size: showBytes(stick.free, language) })}`}
              description={stick.path}
              disabled={typed.trim() !== ''}
            />
          ))}
        </div>
      </Radio.Group>
      <TextInput
        label={t('stick.path')}
        value={typed}
        onChange={(event) => type(event.currentTarget.value)}
        maxLength={4096}
        spellCheck={false}
        className={css.path}
      />
    </Card>
  )
}

function Contents({ path }: { path: string }) {
  const { t, label } = useWords(usbDriveTexts)
  const contents = useStick(path)
  if (contents.isError) return <ProblemNote error={contents.error} />
  if (contents.data === undefined) return <Reading />
  const asks = contents.data.asks ?? []
  return (
    <Card title={t('stick.contents')} aria-label={t('stick.contents')}>
      {contents.data.note !== undefined && <Note tone="wait">{label(contents.data.note)}</Note>}
      {asks.length > 0 && (
        <Note tone="wait" title={t('stick.asks', { communes: asks.join(', ') })}>
          {t('stick.asksHow')}
        </Note>
      )}
      {contents.data.files.length === 0 ? (
        asks.length === 0 && <p className={css.quiet}>{t('stick.empty')}</p>
      ) : (
        <Files files={contents.data.files} />
      )}
    </Card>
  )
}

function Files({ files }: { files: StickFile[] }) {
  const { t, label, language } = useWords(usbDriveTexts)
  const route = ({ by, to }: StickFile) => [
    by && t('stick.from', { name: by }),
    to.length > 0 && t('stick.to', { name: to.join(', ') }),
  ]
  const contents = ({ by, entries, size, part, last }: StickFile) => [
    by && t('stick.saves', { n: showCount(entries, language) }),
    showBytes(size, language),
    (part > 1 || (part === 1 && !last)) && t('stick.part', { n: part }),
  ]
  const columns: Column<StickFile>[] = [
    { id: 'file', header: t('stick.file'), value: ({ name }) => name },
    { id: 'who', header: t('stick.who'), value: (file) => route(file).filter(Boolean).join(', ') || '—' },
    { id: 'what', header: t('stick.what'), value: (file) => dotted(...contents(file)) },
    {
      id: 'state',
      header: t('stick.state'),
      value: ({ says }) => label(says),
      detail: ({ refused }) => refused.map(label).join(' '),
    },
  ]
  return (
    <Table
      label={t('stick.contents')}
      columns={columns}
      rows={files}
      rowKey={({ name }) => name}
      rowProps={({ state }) => ({ 'data-state': state })}
    />
  )
}

/** What a USB drive may hold that isn't for this machine. */
const notForHere = new Set<StickFile['state']>(['ours', 'foreign', 'irregular', 'unknown', 'stuck'])

/** What is to be brought again. */
const broken = new Set<StickFile['state']>(['short', 'altered', 'partial', 'unread', 'refused', 'stuck', 'no-room'])

function Done({ done, asks }: { done: StickSwapped; asks: boolean }) {
  const { t, label, language } = useWords(usbDriveTexts)
  const ref = useRef<HTMLDivElement>(null)
  useEffect(() => ref.current?.focus(), [done])
  // Received attachments aren't counted, so two zeros don't mean that nothing came.
  const tookNoSaves =
    done.entries + done.receipts === 0 &&
    done.files.every(({ state, refused }) => notForHere.has(state) || (state === 'taken' && refused.length === 0))
  const troubled =
    asks ||
    done.written.some((one) => one.problem !== null || one.more || one.withheld !== undefined) ||
    done.files.some((file) => broken.has(file.state))
  return (
    <div ref={ref} tabIndex={-1} role="status" className={css.done}>
      <Note
        tone={troubled ? 'wait' : 'plain'}
        title={t(asks ? 'stick.doneAsks' : troubled ? 'stick.doneButs' : 'stick.done')}
      >
        <p>
          {done.files.every((file) => notForHere.has(file.state))
            ? t('stick.nothingHere')
            : tookNoSaves
              ? t('stick.tookNoSaves')
              : t('stick.took', {
                  entries: showCount(done.entries, language),
                  receipts: showCount(done.receipts, language),
                })}
        </p>
        <ul>
          {done.written.map((one) => (
            <li key={one.device}>
              {one.problem !== null
                ? `${one.name}: ${label(one.problem)}`
                : one.files.length === 0 && one.withheld === undefined
                  ? t('stick.nothingNew', { name: one.name })
                  : t('stick.wrote', {
                      name: one.name,
                      entries: showCount(one.entries, language),
                      size: showBytes(one.bytes, language),
                    })}
              {one.attachments > 0 && ` ${t('stick.attachments', { n: showCount(one.attachments, language) })}`}
              {one.more && one.problem === null && ` ${t('stick.more')}`}
              {one.withheld?.map((why) => ` ${label(why)}`)}
            </li>
          ))}
        </ul>
        {done.files.length > 0 && <Files files={done.files} />}
      </Note>
    </div>
  )
}

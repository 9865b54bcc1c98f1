// The settings' page about this machine's key: protecting the machine, who unlocks it, and its recovery sheet.
import { Button } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import type { Api } from '../../../base/api/client'
import { Problem } from '../../../base/api/problem'
import { useApi, useAtProvince, useNode } from '../../../base/api/queries'
import { useAtCentre } from '../../../feature/network/level'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Part } from '../../../base/ui/Part'
import { useSetting } from '../../../base/api/settings'
import { Chip } from '../../../base/ui/Chip'
import type { Column } from '../../../base/ui/columns'
import { Note } from '../../../base/ui/Note'
import { Card, Loaded } from '../../../base/ui/Page'
import { Table } from '../../../base/ui/Table'
import { Form } from '../../../base/ui/Form'
import { Link, paths } from '../../../base/ui/router'
import { sleep } from '../../../base/api/sleep'
import { Certificates } from '../../../office/documents/signatures/Certificates'
import { useProtection } from './notices'
import { OwnPassword } from '../../../base/ui/ConfirmForm'
import { SheetAtMain, SheetAtPC } from './OfficeSheet'
import { ProvinceCards } from './ProvinceCards'
import { SheetForm, useSheet } from './Sheet'
import { type KeyHolders, type ProtectionChange, protectionCalls } from './calls'
import { protectionTexts } from './texts'
import { Unprotected } from './Unprotected'

/** What an administrator can begin, and what the page says when it is done. */
const after = { convert: 'converted', renew: 'renewed', move: 'moved', replace: 'replaced' } as const
type Change = keyof typeof after
const isChange = (stage: string): stage is Change => stage in after

export function KeysPage() {
  const { t, label } = useWords(protectionTexts)
  const api = useApi(protectionCalls)
  const node = useNode().data
  const atCentre = useAtCentre()
  const status = useProtection()
  const holders = useQuery({ queryKey: ['office', 'keyHolders'], queryFn: api.keyHolders })
  const inOffice = node !== undefined && node.role !== 'province'
  const officeQuery = useQuery({ queryKey: ['office', 'sheet'], queryFn: api.officeSheet, enabled: inOffice })
  const office = officeQuery.data
  const [stage, setStage] = useState<Change | (typeof after)[Change] | 'list'>('list')
  const isProtected = status.data?.protected === true
  const hasOwnSheet = (keys: KeyHolders) =>
    office?.main === true ? !office.shares : keys.sheet_day !== undefined || office?.day === undefined
  return (
    <Part title={t('settings.keys')} hint={t('settings.keysHint')} narrow>
      {isChange(stage) ? (
        <Card>
          {stage === 'convert' && office?.main === false && office.day !== undefined ? (
            <WithoutSheet onDone={() => setStage('converted')} onCancel={() => setStage('list')} />
          ) : (
            <NewSheet
              change={stage}
              shared={stage !== 'renew' && office?.main === true && !office.visited}
              onDone={() => setStage(after[stage])}
              onCancel={() => setStage('list')}
            />
          )}
        </Card>
      ) : (
        <Loaded query={holders}>
          {(keys) => (
            <>
              {stage === 'renewed' && <Note tone="plain" title={t('protect.renewed')} alert />}
              {stage === 'replaced' && <Note tone="plain" title={t('officeSheet.renewed')} alert />}
              {stage === 'moved' && (
                <Note tone="plain" title={t('officeSheet.moved')} alert>
                  <Link to={paths.setting('officers')}>{t('officeSheet.toSlips')}</Link>
                </Note>
              )}
              {stage === 'converted' && isProtected && (
                <Note tone="plain" title={t('protect.converted')} alert>
                  {t('protect.oldBackups')}
                </Note>
              )}
              {status.data?.failure !== undefined && (
                <Note tone="bad" title={t('protect.failed')} alert>
                  {label(status.data.failure)}
                </Note>
              )}
              {status.data?.protected === false && !officeQuery.isLoading && (
                <Unprotected
                  status={status.data}
                  atMain={office?.main === true}
                  onProtect={() => setStage('convert')}
                />
              )}
              {isProtected && <Holders keys={keys} />}
              {isProtected && !officeQuery.isLoading && hasOwnSheet(keys) && (
                <OwnSheet keys={keys} onRenew={() => setStage('renew')} />
              )}
              {isProtected && office?.main === true && (
                <SheetAtMain office={office} onPrint={() => setStage(office.shares ? 'replace' : 'move')} />
              )}
              {isProtected && office?.main === false && office.day !== undefined && (
                <SheetAtPC office={office} day={office.day} />
              )}
              <OtherSlots numbers={keys.others} />
              {node !== undefined && !atCentre && <Certificates atProvince={!inOffice} />}
              {node?.role === 'province' && !atCentre && <ProvinceCards />}
            </>
          )}
        </Loaded>
      )}
    </Part>
  )
}

const retryMs = 1_000
const retries = 600

/** The node answers again when it has converted itself. A long conversion outlasts a connection. */
async function convert(api: Api, change: ProtectionChange) {
  await api.with(protectionCalls).protect(change)
  for (let tried = 0; tried < retries; tried++) {
    try {
      const status = await api.with(protectionCalls).protection()
      if (status.protected || (status.failure !== undefined && tried > 0)) return
    } catch (error) {
      // The stricter rules end a session that began with a code, or that lacks a second factor.
      if (error instanceof Problem && error.code === 'unauthenticated') return
    }
    await sleep(retryMs)
  }
}

type StepProps = { onDone: () => void; onCancel: () => void }

function useChange(converts: boolean, onDone: () => void) {
  const api = useApi(protectionCalls)
  const client = useQueryClient()
  return useMutation({
    mutationFn: async (change: ProtectionChange) => {
      await (converts ? convert(api, change) : api.renewSheet(change))
    },
    onSuccess: () => {
      onDone()
      void client.invalidateQueries()
    },
  })
}

/** Protects a PC whose office has a sheet. */
function WithoutSheet({ onDone, onCancel }: StepProps) {
  const { t } = useWords(protectionTexts)
  const [password, setPassword] = useState('')
  const send = useChange(true, onDone)
  return (
    <Form
      onSubmit={() => send.mutate({ password })}
      mutation={send}
      submitLabel={t('protect.protect')}
      busyLabel={t('protect.working')}
      onCancel={onCancel}
    >
      <p>{t('officeSheet.noSheetNeeded')}</p>
      <OwnPassword value={password} onChange={setPassword} />
      <p>{t('protect.pause')}</p>
    </Form>
  )
}

function NewSheet({ change, shared, onDone, onCancel }: StepProps & { change: Change; shared: boolean }) {
  const { t } = useWords(protectionTexts)
  const node = useNode().data
  const sheet = useSheet(useApi())
  const [password, setPassword] = useState('')
  const converts = change === 'convert'
  const send = useChange(converts, onDone)
  const replaces = change === 'move' ? 'officeSheet.use' : 'protect.replaceSheet'
  return (
    <SheetForm
      sheet={sheet}
      shared={shared}
      machine={`${node?.commune?.name ?? node?.province ?? ''} · ${node?.name ?? ''}`}
      onSubmit={(typedBack) => send.mutate({ password, sheet: typedBack, ...(shared && { shared }) })}
      mutation={send}
      submitLabel={t(converts ? 'protect.protect' : replaces)}
      busyLabel={t('protect.working')}
      onCancel={onCancel}
    >
      <OwnPassword value={password} onChange={setPassword} />
      <p>{t(converts ? 'protect.pause' : 'officeSheet.keepBoth')}</p>
    </SheetForm>
  )
}

function Holders({ keys }: { keys: KeyHolders }) {
  const { t } = useWords(protectionTexts)
  const atProvince = useAtProvince()
  const full = keys.officers.filter(({ unlocks }) => unlocks).length >= keys.max_officers
  const columns: Column<KeyHolders['officers'][number]>[] = [
    { id: 'name', header: t('protect.holders.officer'), value: ({ name }) => name },
    {
      id: 'unlocks',
      header: t('protect.holders.unlocks'),
      value: ({ unlocks }) => t(`protect.holders.${unlocks ? 'yes' : full ? 'full' : 'afterSignIn'}`),
    },
  ]
  return (
    <Table
      label={t('protect.holders.title')}
      columns={columns}
      rows={keys.officers}
      rowKey={({ id }) => id}
      footer={
        keys.shared === true
          ? t('slips.unlock')
          : t(atProvince ? 'protect.holders.howAtProvince' : 'protect.holders.how', { max: keys.max_officers })
      }
    />
  )
}

function OwnSheet({ keys, onRenew }: { keys: KeyHolders; onRenew: () => void }) {
  const { t } = useWords(protectionTexts)
  return (
    <Card title={t('protect.sheet.title')}>
      <p>
        {keys.sheet_day === undefined ? (
          <Chip tone="wait">{t('protect.noSheet')}</Chip>
        ) : (
          t('protect.sheetOf', { day: showDate(keys.sheet_day) })
        )}{' '}
        {keys.province && t('protect.provinceToo')}
      </p>
      <div>
        <Button variant="default" onClick={onRenew}>
          {t('protect.renew')}
        </Button>
      </div>
    </Card>
  )
}

/** The slots that were made on the command line. */
function OtherSlots({ numbers }: { numbers: number[] }) {
  const { t } = useWords(protectionTexts)
  const slots = useSetting(protectionCalls, 'keys').data?.slots.filter(({ number }) => numbers.includes(number)) ?? []
  const columns: Column<(typeof slots)[number]>[] = [
    { id: 'kind', header: t('care.slot'), value: ({ kind }) => t(`care.kind.${kind}`), detail: (slot) => slot.label },
  ]
  if (slots.every(({ kind }) => kind === 'none')) return null
  return (
    <Table
      label={t('care.slot')}
      columns={columns}
      rows={slots}
      rowKey={(slot) => slot.number}
      footer={t('care.keysHow')}
    />
  )
}

// The office's one recovery sheet: moving to it, which machines take it, and the code that unlocks one of them.
import { Button, Group, Select } from '@mantine/core'
import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import type { Column } from '../../../base/ui/columns'
import { OwnPassword } from '../../../base/ui/ConfirmForm'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Card } from '../../../base/ui/Page'
import { Table } from '../../../base/ui/Table'
import { Digits, DigitsInput } from './Sheet'
import { type OfficeSheet, protectionCalls } from './calls'
import { officeJoinTexts } from '../../../peers/joining/officejoin/texts'
import { protectionTexts } from './texts'

type Machine = OfficeSheet['machines'][number]

/** On a protected main machine. onPrint begins a new sheet. */
export function SheetAtMain({ office, onPrint }: { office: OfficeSheet; onPrint: () => void }) {
  const { t } = useWords(protectionTexts)
  const [answering, setAnswering] = useState(false)
  const columns: Column<Machine>[] = [
    { id: 'name', header: t('care.machine'), value: ({ name }) => name },
    {
      id: 'sheet',
      header: t('officeSheet.takes'),
      value: ({ current, day }) => {
        if (current) return t('officeSheet.current')
        return day === undefined ? t('officeSheet.none') : t('officeSheet.former', { day: showDate(day) })
      },
      detail: ({ current, marked }) =>
        current ? '' : t(marked ? 'officeSheet.confirmThere' : 'officeSheet.afterSync'),
    },
  ]
  const working = office.machines.filter(({ lost }) => !lost)
  if (answering) return <CodeForMachine machines={office.machines} onClose={() => setAnswering(false)} />
  return (
    <>
      <Card title={t(office.shares ? 'officeSheet.title' : 'officeSheet.moveTitle')}>
        {!office.shares && <p>{t('officeSheet.moveWhy')}</p>}
        {!office.shares && <p>{t('officeSheet.notMoved')}</p>}
        {office.todo === 'print' && <Note tone="wait">{t('officeSheet.outdated')}</Note>}
        {office.day !== undefined && <p>{t('officeSheet.ofMain', { day: showDate(office.day) })}</p>}
        {office.day !== undefined && office.todo === undefined && <p>{t('officeSheet.earlier')}</p>}
        {office.visited ? (
          <Note tone="plain">{t('officeSheet.visited')}</Note>
        ) : (
          <Group gap="xs">
            <Button variant={office.shares && office.todo === undefined ? 'default' : 'filled'} onClick={onPrint}>
              {t(office.shares ? 'protect.renew' : 'officeSheet.move')}
            </Button>
            {office.machines.length > 0 && (
              <Button variant="default" onClick={() => setAnswering(true)}>
                {t('officeSheet.answer')}
              </Button>
            )}
          </Group>
        )}
      </Card>
      {working.length > 0 && (
        <Table
          label={t('officeSheet.machines')}
          columns={columns}
          rows={working}
          rowKey={({ device }) => device}
          footer={working.some(({ current }) => !current) && t('officeSheet.keepFormer')}
        />
      )}
    </>
  )
}

function CodeForMachine({ machines, onClose }: { machines: Machine[]; onClose: () => void }) {
  const { t } = useWords(officeJoinTexts, protectionTexts)
  const api = useApi(protectionCalls)
  const [machine, setMachine] = useState<string | null>(machines.length === 1 ? (machines[0]?.device ?? null) : null)
  const [sheet, setSheet] = useState('')
  const [request, setRequest] = useState('')
  const [password, setPassword] = useState('')
  const [tried, setTried] = useState(false)
  const answer = useMutation({ mutationFn: api.machineRecoveryCode, gcTime: 0 })
  const submit = () => {
    setTried(true)
    if (machine !== null) answer.mutate({ machine, sheet, request, password })
  }
  if (answer.data !== undefined)
    return (
      <Card title={t('officeSheet.codeOf', { name: answer.data.machine })}>
        {answer.data.lost && (
          <Note tone="bad" alert>
            {t('officeSheet.lostWarning')}
          </Note>
        )}
        <Digits code={answer.data.code} />
        <p>{t('officeSheet.codeHow')}</p>
        <Group gap="xs">
          <Button onClick={onClose} autoFocus>
            {t('addMachine.done')}
          </Button>
          <Button variant="default" onClick={() => answer.reset()}>
            {t('protect.sheet.back')}
          </Button>
        </Group>
      </Card>
    )
  return (
    <Card title={t('officeSheet.answer')}>
      <Form onSubmit={submit} mutation={answer} submitLabel={t('protect.answer.submit')} onCancel={onClose}>
        <Select
          label={t('care.machine')}
          data={machines.map(({ device, name, lost }) => ({
            value: device,
            label: lost ? t('officeSheet.lostName', { name }) : name,
          }))}
          value={machine}
          onChange={setMachine}
          error={tried && machine === null && t('form.required')}
          allowDeselect={false}
          autoFocus
        />
        <DigitsInput label={t('officeSheet.typeSheet')} name="sheet" value={sheet} onChange={setSheet} focus={false} />
        <OwnPassword value={password} onChange={setPassword} />
        <details>
          <summary>{t('officeSheet.byRequest')}</summary>
          <DigitsInput
            label={t('officeSheet.request')}
            name="request"
            value={request}
            onChange={setRequest}
            focus={false}
          />
        </details>
      </Form>
    </Card>
  )
}

/** On a protected PC whose office has a sheet. */
export function SheetAtPC({ office, day }: { office: OfficeSheet; day: string }) {
  const { t } = useWords(protectionTexts)
  const api = useApi(protectionCalls)
  const client = useQueryClient()
  const [password, setPassword] = useState('')
  const confirm = useMutation({
    mutationFn: () => api.confirmOfficeSheet({ key: office.key ?? '', password }),
    onSettled: () => client.invalidateQueries(),
  })
  return (
    <Card title={t('officeSheet.title')}>
      <p>{t(office.todo === 'confirm' ? 'officeSheet.confirmWhy' : 'officeSheet.ofPC', { day: showDate(day) })}</p>
      {office.todo === 'confirm' && office.visited && <Note tone="plain">{t('officeSheet.confirmThere')}</Note>}
      {office.todo === 'confirm' && !office.visited && (
        <Form onSubmit={() => confirm.mutate()} mutation={confirm} submitLabel={t('officeSheet.confirm')}>
          <OwnPassword value={password} onChange={setPassword} />
        </Form>
      )}
    </Card>
  )
}

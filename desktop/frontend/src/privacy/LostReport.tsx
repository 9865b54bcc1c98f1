// What a lost machine held, for a breach notice.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../base/api/queries'
import { showMoment } from '../base/format/time'
import { pick, useWords } from '../base/i18n'
import { Dialog } from '../base/ui/Dialog'
import { Loaded } from '../base/ui/Page'
import { Sheet } from '../base/ui/Paper'
import { Printable } from './Printable'
import { type LostMachineReport, privacyCalls } from './calls'
import { privacyTexts } from './texts'

export function LostReportButton({ machine }: { machine: { device: string; name: string } }) {
  const { t } = useWords(privacyTexts)
  const [opened, setOpened] = useState(false)
  const label = t('privacy.report')
  return (
    <>
      <Button variant="subtle" aria-label={`${label} ${machine.name}`} onClick={() => setOpened(true)}>
        {label}
      </Button>
      {opened && <LostReportDialog device={machine.device} close={() => setOpened(false)} />}
    </>
  )
}

export function LostReportDialog({ device, close }: { device: string; close: () => void }) {
  const { t } = useWords(privacyTexts)
  const api = useApi(privacyCalls)
  const report = useQuery({ queryKey: ['lost-report', device], queryFn: () => api.lostMachineReport(device) })
  return (
    <Dialog onClose={close} title={t('privacy.reportTitle')} size="xl">
      <Loaded query={report}>
        {(data) => (
          <Printable close={close}>
            <Report report={data} />
          </Printable>
        )}
      </Loaded>
    </Dialog>
  )
}

function Report({ report }: { report: LostMachineReport }) {
  const { t, language } = useWords(privacyTexts)
  return (
    <Sheet title={t('privacy.reportTitle')} below={`${report.machine} · ${showMoment(report.as_of_ms)}`}>
      <h3>{t(`privacy.protection.${report.protection}`)}</h3>
      {report.heard_ms > 0 && (
        <div>{t('privacy.heard', { at: showMoment(report.heard_ms), unsent: report.unsent })}</div>
      )}
      <h3>{t('privacy.people', { people: report.people })}</h3>
      {report.unnamed > 0 && <div>{t('privacy.unnamed', { records: report.unnamed })}</div>}
      <div>{t('privacy.reportLimit')}</div>
      {report.registers.map(({ register, kinds, records, restricted, files }) => (
        <section key={register.vi}>
          <h3>{`${pick(register, language)}: ${t('privacy.held', { records, restricted, files })}`}</h3>
          {kinds.map((kind) => pick(kind, language)).join(', ')}
        </section>
      ))}
    </Sheet>
  )
}

// The certificates that confirm the signers of PDF files. An administrator compares a fingerprint before she adds one.
import { Button, FileButton } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { base64Of } from '../../../base/api/base64'
import { useApi, useWrite } from '../../../base/api/queries'
import { showDay } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { Card, Loaded } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import css from './signatures.module.css'
import { type Certificate, signaturesCalls } from './calls'
import { signaturesTexts } from './texts'

const certificatesKey = ['records', 'certificates']

/** A province's receipts change no record, so it asks again from time to time who has a certificate. */
const againMs = 10_000

export function Certificates({ atProvince }: { atProvince: boolean }) {
  const { t } = useWords(signaturesTexts)
  const api = useApi(signaturesCalls)
  const forget = useRef<() => void>(null)
  const [removing, setRemoving] = useState<Certificate | null>(null)
  const all = useQuery({ queryKey: certificatesKey, queryFn: api.certificates, refetchInterval: atProvince && againMs })
  const preview = useMutation({
    mutationFn: async (file: File) => {
      const content = await base64Of(file)
      return { content, ...(await api.addCertificates({ content, preview: true })) }
    },
    onSettled: () => forget.current?.(),
  })
  const add = (
    <FileButton resetRef={forget} accept=".crt,.cer,.pem,.der" onChange={(file) => file && preview.mutate(file)}>
      {(props) => (
        <Button variant="default" {...props}>
          {t('signatures.certificates.add')}
        </Button>
      )}
    </FileButton>
  )
  const row = (certificate: Certificate) => (
    <li key={`${certificate.fingerprint} ${certificate.own}`}>
      <Facts certificate={certificate} />
      {atProvince && <small>{t('signatures.certificates.arrived', { n: certificate.arrived })}</small>}
      {certificate.own ? (
        <Button size="compact-sm" variant="default" onClick={() => setRemoving(certificate)}>
          {t('signatures.certificates.remove')}
        </Button>
      ) : (
        <small>{t('signatures.certificates.fromProvince')}</small>
      )}
    </li>
  )
  return (
    <Card title={t('signatures.certificates.title')} aside={add} data-certificates>
      <p>{t('signatures.certificates.about')}</p>
      {preview.isError && <ProblemNote error={preview.error} />}
      <Loaded query={all}>
        {({ items }) =>
          items.length === 0 ? (
            <p>{t('signatures.certificates.none')}</p>
          ) : (
            <ul className={css.certificates}>{items.map(row)}</ul>
          )
        }
      </Loaded>
      {preview.isSuccess && <AddDialog {...preview.data} atProvince={atProvince} close={preview.reset} />}
      {removing && <RemoveDialog certificate={removing} atProvince={atProvince} close={() => setRemoving(null)} />}
    </Card>
  )
}

function Facts({ certificate: { name, issuer, until_ms, fingerprint } }: { certificate: Certificate }) {
  const { t } = useWords(signaturesTexts)
  return (
    <div className={css.facts}>
      <strong>{name}</strong>
      <small>{t('signatures.certificates.facts', { issuer, day: showDay(until_ms) })}</small>
      <small>
        {t('signatures.certificates.fingerprint')} <code>{fingerprint.replace(/.{4}(?!$)/g, '$& ')}</code>
      </small>
    </div>
  )
}

type DialogProps = { atProvince: boolean; close: () => void }

function AddDialog({ content, items, atProvince, close }: DialogProps & { content: string; items: Certificate[] }) {
  const { t } = useWords(signaturesTexts)
  const add = useWrite(certificatesKey, useApi(signaturesCalls).addCertificates, { onSuccess: close })
  return (
    <FormDialog
      title={t('signatures.certificates.add')}
      submitLabel={t('signatures.certificates.trust')}
      mutation={add}
      onSubmit={() => add.mutate({ content })}
      onClose={close}
    >
      {items.map((certificate) => (
        <Facts key={certificate.fingerprint} certificate={certificate} />
      ))}
      <p>{t('signatures.certificates.which')}</p>
      <p>
        {t('signatures.certificates.compare')} {atProvince && t('signatures.certificates.everyCommune')}
      </p>
    </FormDialog>
  )
}

function RemoveDialog({ certificate, atProvince, close }: DialogProps & { certificate: Certificate }) {
  const { t } = useWords(signaturesTexts)
  const remove = useWrite(certificatesKey, useApi(signaturesCalls).removeCertificate, { onSuccess: close })
  return (
    <FormDialog
      title={certificate.name}
      submitLabel={t('signatures.certificates.remove')}
      mutation={remove}
      onSubmit={() => remove.mutate(certificate.fingerprint)}
      onClose={close}
    >
      <p>
        {t('signatures.certificates.removeHint')} {atProvince && t('signatures.certificates.everyCommune')}
      </p>
    </FormDialog>
  )
}

// Who waits for the province's key: its passphrase, typed once, certifies all of them.
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { PasswordInput } from '../../base/ui/literal'
import { useApi, useWrite } from '../../base/api/queries'
import { showMoment } from '../../base/format/time'
import { dotted } from '../../base/format/text'
import { pick, useWords } from '../../base/i18n'
import { Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Admission } from './Admission'
import css from './province.module.css'
import { useStick } from '../../machine/usbdrive/queries'
import { type Certifying, type ProvinceCommunes, provinceCalls } from './calls'
import { provinceTexts } from './texts'

type CertifyProps = { province: ProvinceCommunes; waits: number }

export function Certify({ province, waits }: CertifyProps) {
  return (
    <>
      <Admission admits={province.admits === true} held={province.on_hold} openUntil={province.open_ms} />
      <CertifyForm province={province} waits={waits} />
    </>
  )
}

/** Answers the requests on one drive. Its path may have been typed, in which case the server doesn't know of it. */
export function CertifyDrive({ path }: { path: string }) {
  const api = useApi(provinceCalls)
  const requests = useStick(path).data?.asks?.length ?? 0
  const [hadRequests, setHadRequests] = useState(false) // The outcome stays in sight once they are answered.
  if (requests > 0 && !hadRequests) setHadRequests(true)
  const { data: province, error } = useQuery({ queryKey: ['province'], queryFn: api.province, enabled: hadRequests })
  if (!hadRequests) return null
  if (province === undefined) return error && <ProblemNote error={error} />
  const waits = province.communes.filter(({ state }) => state === 'waits').length
  return <CertifyForm province={{ ...province, requests }} waits={waits} drive={{ stick: path }} />
}

function CertifyForm({ province, waits, drive }: CertifyProps & { drive?: { stick: string } }) {
  const { t } = useWords(provinceTexts)
  const api = useApi(provinceCalls)
  const [passphrase, setPassphrase] = useState('')
  const queries = useQueryClient()
  const certify = useWrite(['province'], () => api.certify({ passphrase, ...drive }), {
    onSuccess: () => {
      setPassphrase('')
      void queries.invalidateQueries({ queryKey: ['sticks'] })
    },
  })
  const admits = province.admits === true
  // An office that needs a person counts as waiting once its request has been read from the drive.
  const needsKey = !admits || waits > 0
  const usualHow = admits ? 'invite.admission.waitingHow' : 'invite.waitingHow'
  const how = province.on_hold ? 'invite.admission.heldHow' : usualHow
  return (
    <>
      {certify.isSuccess && <Done done={certify.data} />}
      {province.open_ms !== null && !admits && (drive !== undefined || province.on_hold) && (
        <Note tone="plain">{t('invite.open', { until: showMoment(province.open_ms) })}</Note>
      )}
      {(waits > 0 || province.requests > 0) && (
        <Card
          data-waits={waits}
          title={dotted(
            waits > 0 && t('invite.waiting', { n: waits }),
            province.requests > 0 && t('invite.requests', { n: province.requests }),
          )}
        >
          {needsKey && <p>{t(province.key === 'here' ? how : 'invite.away')}</p>}
          <Form
            inline
            mutation={certify}
            disabled={passphrase === '' && !(admits && province.requests > 0)}
            submitLabel={t('invite.certify')}
            onSubmit={() => certify.mutate()}
          >
            {needsKey && (
              <PasswordInput
                className={css.passphrase}
                label={t('invite.passphrase')}
                name="passphrase"
                autoComplete="off"
                value={passphrase}
                onChange={(e) => setPassphrase(e.currentTarget.value)}
              />
            )}
          </Form>
        </Card>
      )}
    </>
  )
}

function Done({ done }: { done: Certifying }) {
  const { t, language } = useWords(provinceTexts)
  return (
    <Note tone={done.problems.length > 0 ? 'wait' : 'plain'} alert>
      {t('invite.certified', { n: done.certified })} {done.answers > 0 && t('invite.answers', { n: done.answers })}
      {done.admitted && <p>{done.admitted.map(({ name, machine }) => `${name} (${machine})`).join(', ')}</p>}
      {done.problems.map((problem) => (
        <p key={problem.vi}>{pick(problem, language)}</p>
      ))}
    </Note>
  )
}

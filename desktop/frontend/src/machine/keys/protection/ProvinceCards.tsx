// What a province does for its offices' keys: it counts those that are protected, and answers an office that is locked out.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { PasswordInput } from '../../../base/ui/literal'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { useOffices } from '../../../server/monitor/useOffices'
import { Dialog } from '../../../base/ui/Dialog'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { Card } from '../../../base/ui/Page'
import { useIsPractice } from '../../../base/ui/PracticeMark'
import { isProtected } from './offices'
import { Digits, DigitsInput } from './Sheet'
import { protectionCalls } from './calls'
import { provinceTexts } from '../../../server/province/texts'
import { protectionTexts } from './texts'

export function ProvinceCards() {
  const { t } = useWords(protectionTexts)
  const isPractice = useIsPractice()
  const [answering, setAnswering] = useState(false)
  const offices = useOffices().data?.offices
  return (
    <>
      <Card title={t('protect.province.title')}>
        {offices !== undefined && offices.length > 0 && !isPractice && (
          <p>{t('protect.province.count', { n: offices.filter(isProtected).length, all: offices.length })}</p>
        )}
        <div>
          <Button variant="default" onClick={() => setAnswering(true)}>
            {t('protect.answer.title')}
          </Button>
        </div>
      </Card>
      <Dialog
        size="lg"
        opened={answering}
        onClose={() => setAnswering(false)}
        closeOnClickOutside={false}
        title={t('protect.answer.title')}
      >
        <Answer />
      </Dialog>
    </>
  )
}

function Answer() {
  const { t } = useWords(protectionTexts, provinceTexts)
  const api = useApi(protectionCalls)
  const [request, setRequest] = useState('')
  const [passphrase, setPassphrase] = useState('')
  const answer = useMutation({
    mutationFn: () => api.answerRecovery({ request, passphrase }),
    onSuccess: () => {
      setRequest('')
      setPassphrase('')
    },
    gcTime: 0,
  })
  if (answer.isSuccess)
    return (
      <>
        <Note tone={answer.data.revoked ? 'bad' : 'wait'} title={answer.data.machine} alert>
          {t(answer.data.revoked ? 'protect.answer.revoked' : 'protect.answer.callBack')}
        </Note>
        <Digits code={answer.data.code} />
      </>
    )
  return (
    <Form onSubmit={() => answer.mutate()} mutation={answer} submitLabel={t('protect.answer.submit')}>
      <p>{t('protect.answer.when')}</p>
      <DigitsInput
        label={t('protect.answer.request')}
        name="request"
        value={request}
        onChange={setRequest}
        focus={false}
      />
      <PasswordInput
        label={t('invite.passphrase')}
        name="passphrase"
        autoComplete="off"
        value={passphrase}
        onChange={(event) => setPassphrase(event.currentTarget.value)}
      />
    </Form>
  )
}

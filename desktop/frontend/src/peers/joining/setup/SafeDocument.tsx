// A server's one document for the safe is printed, and its recovery code typed back, before the server is founded.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import type { Api } from '../../../base/api/client'
import { useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { Loaded } from '../../../base/ui/Page'
import { printHtml } from '../../../base/ui/print'
import { DigitsInput } from '../../../machine/keys/protection/Sheet'
import { useDraft } from './draft'
import type { RecoverySheet } from '../../../machine/keys/protection/calls'
import { setupCalls } from './calls'
import { protectionFirstTexts } from '../../../machine/keys/protection/texts.first'
import { setupTexts } from './texts'

type Props = {
  api: Api
  secret: string
  province: string
  found: { mutate: (sheet: RecoverySheet) => void; isPending: boolean; error: unknown }
  onBack: () => void
}

export function SafeDocument({ api, secret, province, found, onBack }: Props) {
  const { t } = useWords(setupTexts, protectionFirstTexts)
  const [typed, setTyped] = useDraft('sheetTyped')
  const paper = useQuery({
    queryKey: ['safe-document', province],
    queryFn: () => api.with(setupCalls).safeDocument(secret, province),
    staleTime: Infinity,
    gcTime: 0,
  })
  return (
    <Loaded query={paper}>
      {({ html, code }) => (
        <Form
          onSubmit={() => found.mutate({ code, typed })}
          mutation={found}
          submitLabel={t('foundProvince.submit')}
          busyLabel={t('setup.working')}
          submitProps={{ size: 'sm' }}
          onCancel={onBack}
          cancelLabel={t('protect.sheet.back')}
        >
          <h2>{t('foundProvince.document')}</h2>
          <p>{t('foundProvince.documentWhy')}</p>
          <div>
            <Button variant="default" onClick={() => printHtml(html)} autoFocus>
              {t('foundProvince.print')}
            </Button>
          </div>
          <DigitsInput
            label={t('foundProvince.typeBack')}
            name="sheet"
            code={code}
            value={typed}
            onChange={setTyped}
            focus={false}
          />
        </Form>
      )}
    </Loaded>
  )
}

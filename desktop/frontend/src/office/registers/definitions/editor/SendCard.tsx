// Sending the register: to a few communes that try it first, and then to all.
import { Button, Radio } from '@mantine/core'
import { useState } from 'react'
import { useWords } from '../../../../base/i18n'
import { CommunePicker } from '../../../../feature/network/CommunePicker'
import { useJoined } from '../../../../feature/network/useJoined'
import { FormDialog } from '../../../../base/ui/Form'
import { Card } from '../../../../base/ui/Page'
import css from './editor.module.css'
import type { RegisterDelivery } from '../calls'
import type { Recipients } from './calls'
import { editorTexts } from './texts'

/** So many communes try a register first, unless others are chosen. */
const firstFew = 3

type Props = {
  /** Undefined for a register that was never saved. */
  deliveries: RegisterDelivery[] | undefined
  waves: boolean
  problems: number
  busy: boolean
  send: (to: Recipients) => void
}

export function SendCard({ deliveries = [], waves, problems, busy, send }: Props) {
  const { t } = useWords(editorTexts)
  const joined = (useJoined().data ?? []).filter(({ successor }) => successor === undefined)
  const [chosen, setChosen] = useState<string[]>()
  const [asking, setAsking] = useState<'who' | 'some' | 'all'>()
  const holders = joined.filter(({ code }) => deliveries.some((one) => one.code === code && one.sent > 0))
  const usual = holders.length > 0 && holders.length < joined.length ? holders : joined.slice(0, firstFew)
  const some = chosen === undefined ? usual : joined.filter(({ code }) => chosen.includes(code))
  const codes = some.map(({ code }) => code)
  const names = some.slice(0, 6).map(({ name }) => name)
  const button = { disabled: problems > 0, 'aria-disabled': busy || undefined }
  const close = () => setAsking(undefined)
  const sendToSome = () => {
    send({ communes: codes })
    close()
  }
  return (
    <Card flush title={t('editor.send')} aside={problems > 0 && t('editor.toCorrect', { count: problems })}>
      {some.length > 0 && (
        <div className={css.line}>
          <span>
            <b>{t('editor.some', { count: some.length })}</b>
            <small>
              {names.join(', ')}
              {some.length > names.length && '…'} ·{' '}
              <button type="button" className={css.link} onClick={() => setAsking('who')}>
                {t('editor.changeCommunes')}
              </button>
            </small>
          </span>
          <Button {...button} onClick={() => busy || setAsking('some')}>
            {t('editor.sendSome', { count: some.length })}
          </Button>
        </div>
      )}
      <div className={css.line}>
        <span>
          {t('editor.all')}
          <small>{t('editor.allHint')}</small>
        </span>
        <Button {...button} variant="default" onClick={() => busy || setAsking('all')}>
          {t('editor.sendAll')}
        </Button>
      </div>
      {asking === 'who' && <CommunesDialog codes={codes} choose={setChosen} close={close} />}
      {asking === 'some' && (
        <FormDialog
          title={t('editor.sendSome', { count: some.length })}
          onClose={close}
          onSubmit={sendToSome}
          submitLabel={t('editor.sendNow')}
        >
          <p>{some.map(({ name }) => name).join(', ')}</p>
          <p className={css.remark}>{t('editor.afterSending')}</p>
        </FormDialog>
      )}
      {asking === 'all' && <ProvinceDialog waves={waves} send={send} close={close} />}
    </Card>
  )
}

function CommunesDialog(props: { codes: string[]; choose: (codes: string[]) => void; close: () => void }) {
  const { t } = useWords(editorTexts)
  const all = useJoined().data ?? []
  const [codes, setCodes] = useState(props.codes)
  const finish = () => {
    props.choose(codes.length > 0 ? codes : all.map(({ code }) => code))
    props.close()
  }
  return (
    <FormDialog title={t('editor.whoTries')} onClose={props.close} onSubmit={finish} submitLabel={t('editor.done')}>
      <CommunePicker value={codes} onChange={setCodes} />
    </FormDialog>
  )
}

function ProvinceDialog({ waves, send, close }: Pick<Props, 'waves' | 'send'> & { close: () => void }) {
  const { t } = useWords(editorTexts)
  const [how, setHow] = useState('now')
  const finish = () => {
    send({ waves: how === 'waves' })
    close()
  }
  return (
    <FormDialog title={t('editor.sendAll')} onClose={close} onSubmit={finish} submitLabel={t('editor.sendNow')}>
      <Radio.Group value={how} onChange={setHow} aria-label={t('editor.sendAll')}>
        {(waves ? (['now', 'waves'] as const) : (['now'] as const)).map((one) => (
          <Radio key={one} my={8} value={one} label={t(`editor.how.${one}`)} description={t(`editor.how.${one}Hint`)} />
        ))}
      </Radio.Group>
      <p className={css.remark}>{t('editor.afterSending')}</p>
    </FormDialog>
  )
}

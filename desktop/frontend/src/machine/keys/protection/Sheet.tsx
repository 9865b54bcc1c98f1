// A new recovery sheet is shown, printed, and typed back from the paper while the screen hides it.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useEffect, useState, type ComponentProps } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import type { Api } from '../../../base/api/client'
import { useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { OnPaper } from '../../../base/ui/Paper'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import css from './protection.module.css'
import { type RecoverySheet, protectionCalls } from './calls'
import { protectionFirstTexts } from './texts.first'

/** Draws one code. It is no query, because reading it again would change a code that is already on paper. */
export function useSheet(api: Api) {
  const draw = useMutation({ mutationFn: () => api.with(protectionCalls).newRecoveryCode(), gcTime: 0 })
  const { mutate } = draw
  useEffect(() => mutate(), [mutate])
  const [printed, setPrinted] = useState(false)
  const [typed, setTyped] = useState('')
  return {
    code: draw.data,
    draw,
    printed,
    setPrinted: (done: boolean) => setPrinted(done),
    typed,
    setTyped: (text: string) => setTyped(text),
  }
}

type Props = Omit<ComponentProps<typeof Form>, 'onSubmit'> & {
  sheet: ReturnType<typeof useSheet>
  /** The office and the machine, as the paper names them. */
  machine: string
  /** The sheet will serve all machines of an office. */
  shared?: boolean
  onSubmit: (sheet: RecoverySheet) => void
}

export function SheetForm({ sheet, machine, shared = false, onSubmit, children, ...form }: Props) {
  const { t } = useWords(protectionFirstTexts)
  const { code, draw, printed, setPrinted, typed, setTyped } = sheet
  if (draw.isError)
    return (
      <ProblemNote error={draw.error}>
        <div>
          <Button variant="default" onClick={() => draw.mutate()}>
            {t('app.retry')}
          </Button>
        </div>
      </ProblemNote>
    )
  if (code === undefined) return <Reading />
  const size = form.submitProps?.size ?? 'xs'
  if (!printed)
    return (
      <Form
        key="print"
        onSubmit={() => setPrinted(true)}
        submitLabel={t('protect.sheet.printed')}
        submitProps={{ size }}
        onCancel={form.onCancel}
        cancelLabel={form.cancelLabel ?? t('form.cancel')}
      >
        <h2>{t('protect.sheet.title')}</h2>
        <p>{t('protect.sheet.why')}</p>
        {shared && <p>{t('officeSheet.paper')}</p>}
        <Digits code={code} />
        <div>
          <Button variant="default" size={size} onClick={() => window.print()} autoFocus>
            {t('protect.sheet.print')}
          </Button>
        </div>
        <p className={css.soft}>{t('protect.sheet.keep')}</p>
        <Paper code={code} machine={machine} shared={shared} />
      </Form>
    )
  return (
    <Form key="type" {...form} onSubmit={() => onSubmit({ code, typed })}>
      <DigitsInput label={t('protect.sheet.typeBack')} name="sheet" code={code} value={typed} onChange={setTyped} />
      <div>
        <Button variant="subtle" size="compact-sm" onClick={() => setPrinted(false)}>
          {t('protect.sheet.showAgain')}
        </Button>
      </div>
      {children}
    </Form>
  )
}

export function Digits({ code }: { code: string }) {
  return (
    <ol className={css.digits} data-digits={code}>
      {[...code.split('-').entries()].map(([place, group]) => (
        <li key={place}>{group}</li>
      ))}
    </ol>
  )
}

type InputProps = {
  label: string
  name: string
  /** The code that is typed back. Enter sends the form once there are as many digits, and until then begins a line. */
  code?: string
  value: string
  onChange: (value: string) => void
  focus?: boolean
}

const countDigits = (text: string) => text.replace(/\D/g, '').length

export function DigitsInput({ label, name, code, value, onChange, focus = true }: InputProps) {
  const { t } = useWords(protectionFirstTexts)
  const complete = code !== undefined && countDigits(value) >= countDigits(code)
  return (
    <LiteralInput
      label={label}
      description={t('protect.sheet.howToType')}
      name={name}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' || !complete) return
        event.preventDefault()
        event.currentTarget.form?.requestSubmit()
      }}
      rows={3}
      inputMode="numeric"
      autoFocus={focus}
    />
  )
}

function Paper({ code, machine, shared }: { code: string; machine: string; shared: boolean }) {
  const { t } = useWords(protectionFirstTexts)
  return (
    <OnPaper upright>
      <div className={css.paper}>
        <h2>{`${t('app.name')} · ${t('protect.sheet.title')}`}</h2>
        <b>{machine}</b>
        <Digits code={code} />
        {shared && <b>{t('officeSheet.paper')}</b>}
        <p>{t('protect.sheet.use')}</p>
        <p>{t('protect.sheet.keep')}</p>
        <p>{t('protect.sheet.signature')}</p>
      </div>
    </OnPaper>
  )
}

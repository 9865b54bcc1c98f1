// A whole text of law, opened at one of its articles.
import { Button } from '@mantine/core'
import { useQuery, type UseMutationResult } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { useApi, useRights, useWrite } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { Loaded, Page } from '../../base/ui/Page'
import { navigate } from '../../base/ui/router'
import type { Schemas } from '../../base/api/calls'
import { readsRegisters } from '../../base/api/changes'
import { FactsForm } from './Adding'
import { lawCalls, lawKey, type LawText } from './calls'
import { Sentence } from './Effects'
import { FactsDialog } from './FactsDialog'
import css from './law.module.css'
import { lawPaths } from './paths'
import { useCopyCitation, useLibrary, useProposals, whileMissing } from './queries'
import { daysOf, headingOf, Marks } from './Quotation'
import { lawTexts } from './texts'
import { lawFirstTexts } from './texts.first'

export function TextPage({ id, part }: { id: string; part: string | undefined }) {
  const { t } = useWords(lawTexts, lawFirstTexts)
  const api = useApi(lawCalls)
  const withdraw = useWrite([...lawKey, 'library'], () => api.withdrawLaw(id), {
    onSuccess: () => navigate(lawPaths.law),
  })
  const whole = useQuery({
    queryKey: [...lawKey, 'text', id],
    queryFn: () => api.lawText(id),
    // The news of the withdrawal can come before its answer, and the text is then no longer there to read.
    enabled: !withdraw.isPending && !withdraw.isSuccess,
    refetchInterval: ({ state }) => whileMissing(state.data && [state.data.text]),
    ...readsRegisters((register) => register.kept_by === 'law'),
  })
  const manages = useRights().may('manage')
  const text = whole.data?.text
  return (
    <Page
      title={text?.title ?? t('law.title')}
      back={{ to: lawPaths.law, label: t('law.title') }}
      caption={
        text &&
        dotted(
          text.number,
          text.consolidates && t('library.consolidating', { number: text.consolidates }),
          daysOf(t, text),
        )
      }
      width="narrow"
      focus={part === undefined}
      actions={manages && text?.own === true && <Changes text={text} withdraw={withdraw} />}
      query={whole}
    >
      {({ text: shown, parts }) => (
        <div className={css.whole}>
          <div className={css.standing}>
            {part !== undefined && <b lang="vi">{dotted(shown.number, shown.title)}</b>}
            <Marks text={shown} /> {shown.missing === true && <Chip tone="plain">{t('library.missing')}</Chip>}
          </div>
          {shown.may_have_ended === true && (
            <div>
              <Note tone="wait">{t('library.whyUnsure')}</Note>
              <Sentence words={shown.end_exceptions} />
            </div>
          )}
          {parts.map((one, i) => (
            <Part key={i} text={shown} part={one} isAsked={String(i) === part} />
          ))}
        </div>
      )}
    </Page>
  )
}

function Part({ text, part, isAsked }: { text: LawText; part: Schemas['LawPart']; isAsked: boolean }) {
  const { t } = useWords(lawTexts)
  const copy = useCopyCitation()
  const section = useRef<HTMLElement>(null)
  useEffect(() => {
    if (!isAsked) return
    section.current?.focus({ preventScroll: true })
    section.current?.scrollIntoView()
  }, [isAsked])
  const heading = headingOf(part)
  return (
    <section ref={section} tabIndex={-1} data-asked={isAsked || undefined}>
      <div className={css.source}>
        {heading !== '' && <h2 lang="vi">{heading}</h2>}
        <Marks article={part} />
        {part.number !== undefined && (
          <Button variant="subtle" onClick={() => void copy(text, part, part.text)}>
            {t('library.copy')}
          </Button>
        )}
      </div>
      <p lang="vi">{part.text}</p>
    </section>
  )
}

function Changes({ text, withdraw }: { text: LawText; withdraw: UseMutationResult<unknown, Error, void> }) {
  const { t } = useWords(lawTexts)
  const texts = useLibrary().data?.texts ?? []
  // Saving confirms its effects, so she must have seen what is proposed.
  const proposals = useProposals()
  const proposal = proposals.data?.texts.find(({ id }) => id === text.id)
  const revived = texts
    .filter(({ replaced_by: whole, amended_by: parts }) =>
      [...(whole ?? []), ...(parts ?? [])].some(({ id, repeals }) => id === text.id && repeals === true),
    )
    .filter(({ expired }) => expired !== true)
    .map(({ number, title }) => number || title)
  const [open, setOpen] = useState<'edit' | 'withdraw' | null>(null)
  const close = () => setOpen(null)
  return (
    <>
      <Button variant="default" onClick={() => setOpen('edit')}>
        {t('library.edit')}
      </Button>
      <Button variant="default" onClick={() => setOpen('withdraw')}>
        {t('library.withdraw')}
      </Button>
      {open === 'edit' && (
        <FactsDialog title={t('library.edit')} onClose={close}>
          <Loaded query={proposals}>
            {() => (
              <FactsForm
                id={text.id}
                proposed={proposal ?? text}
                before={proposal && text}
                texts={texts}
                onSaved={close}
                onCancel={close}
              />
            )}
          </Loaded>
        </FactsDialog>
      )}
      {open === 'withdraw' && (
        <FormDialog
          title={t('library.withdraw')}
          submitLabel={t('library.withdraw')}
          mutation={withdraw}
          onSubmit={() => withdraw.mutate()}
          onClose={close}
        >
          <p>{t('library.withdrawing', { title: text.title })}</p>
          {revived.length > 0 && <Note tone="wait">{t('library.revives', { texts: revived.join(', ') })}</Note>}
        </FormDialog>
      )}
    </>
  )
}

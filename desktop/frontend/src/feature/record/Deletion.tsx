// Deleting a record, and what its page says while it is deleted. Nothing is lost by it: the record is
// hidden, and comes back by one button.
import { Button } from '@mantine/core'
import { useContext, useEffect, useRef, useState } from 'react'
import { useExistence, useSchema, useWithheld } from '../../base/api/queries'
import type { Rec } from '../../base/api/types'
import { useNotice } from '../../base/ui/notices'
import { useShortcuts } from '../../base/ui/shortcuts'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Dialog, DialogSubject } from '../../base/ui/Dialog'
import { focusHeading } from '../../base/ui/focus'
import type { Action } from '../../base/ui/MoreMenu'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import css from './record.module.css'
import { useBookLock } from '../../office/registers/books/useBookLock'
import { inboxFirstTexts } from '../../office/registers/inbox/texts.first'
import { titleOf } from './naming'
import { recordTexts } from './texts'

/** Asks once, and says what a deletion does. Enter keeps the record. `dialog` has to be drawn. */
export function useDeletion(record: Rec, offered = true) {
  const { t } = useWords(recordTexts)
  const [asking, setAsking] = useState(false)
  const notice = useNotice()
  const existence = useExistence(() => {
    setAsking(false)
    notice(t('deleted.done'), t('deleted.doneHint'))
  })
  const collection = useSchema().data?.collections.find(({ id }) => id === record.collection)
  const inClosedBook = Boolean(useBookLock(collection, record).data?.year)
  const allowed = !useWithheld(record.collection, 'delete') && offered && !inClosedBook
  useShortcuts(allowed ? { Delete: () => setAsking(true) } : {})
  const isNamed = useContext(DialogSubject) !== ''
  const close = () => setAsking(false)
  const dialog = (
    <Dialog opened={asking} onClose={close} title={t('deleted.ask')}>
      {!isNamed && <strong>{titleOf(record, t)}</strong>}
      <p>{t('deleted.explain')}</p>
      <p>{t('deleted.until')}</p>
      {existence.isError && <ProblemNote error={existence.error} title={t('problem.notSaved')} />}
      <div className={css.noteButtons}>
        <Button
          color="red"
          aria-disabled={existence.isPending}
          onClick={() => !existence.isPending && existence.mutate({ to: 'remove', of: record })}
        >
          {t('deleted.delete')}
        </Button>
        <Button variant="default" onClick={close} data-autofocus>
          {t('form.cancel')}
        </Button>
      </div>
    </Dialog>
  )
  const actions: Action[] = allowed ? [{ label: t('deleted.delete'), run: () => setAsking(true), destroys: true }] : []
  return { actions, dialog }
}

/** What stands above a deleted record: who deleted it, and the ways on. */
export function DeletedNote({ record, readOnly }: { record: Rec; readOnly: boolean }) {
  const { t } = useWords(recordTexts, inboxFirstTexts)
  const notice = useNotice()
  const existence = useExistence((saved) => {
    notice(saved.deleted === undefined ? t('deleted.restored') : t('deleted.kept'))
    focusHeading()
  })
  const mayRestore = !useWithheld(record.collection, 'delete', 'deleted')
  if (record.deleted === undefined) return null
  const { officer, device_name, at_ms } = record.deleted
  const edited = record.edited === true
  const go = (to: 'remove' | 'restore') => {
    if (!existence.isPending) existence.mutate({ to, of: record })
  }
  return (
    <div data-deleted={edited ? 'edited' : 'deleted'}>
      <Note tone="wait" title={t('deleted.said', { who: officer, device: device_name, at: showMoment(at_ms) })}>
        <p>{edited ? t('deleted.editedSince') : t('deleted.until')}</p>
        {readOnly && <p>{t('inbox.readOnly')}</p>}
        {existence.isError && <ProblemNote error={existence.error} title={t('problem.notSaved')} />}
        {!readOnly && !mayRestore && <p>{t('limits.askColleague')}</p>}
        {!readOnly && mayRestore && (
          <div className={css.noteButtons}>
            <Button onClick={() => go('restore')}>{edited ? t('inbox.restore') : t('deleted.restore')}</Button>
            {edited && (
              <Button variant="default" onClick={() => go('remove')}>
                {t('inbox.keepDeleted')}
              </Button>
            )}
          </div>
        )}
      </Note>
    </div>
  )
}

/** Focuses the way back when the record on the page is deleted, but not when the page opens on a deleted one. */
export function useFocusAfterDeletion(record: Rec | undefined) {
  const before = useRef(record)
  useEffect(() => {
    const justDeleted = record?.deleted !== undefined && before.current?.deleted === undefined
    if (justDeleted && before.current?.id === record.id)
      document.querySelector<HTMLElement>('[data-deleted] button')?.focus()
    before.current = record
  }, [record])
}

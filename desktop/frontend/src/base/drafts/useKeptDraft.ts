// A form's state that outlasts a reload, a lock and a change of officer, because the node keeps it as a draft.
import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useEffectEvent, useLayoutEffect, useState, useSyncExternalStore } from 'react'
import { useApi } from '../api/queries'
import { useWords } from '../i18n'
import { useNotice } from '../ui/notices'
import { Keeper, type DraftOptions, type DraftState } from './keeper'
import { beforeLeaving } from './leaving'

export const draftsKey = ['drafts']

export type FormDraft = Omit<DraftState<unknown>, 'typed'> & Pick<Keeper<string>, 'saved' | 'discard' | 'park'>

/** Whether leaving the form now would lose typing. */
export const isAtRisk = (draft: FormDraft | undefined) => draft !== undefined && draft.error !== null

/**
 * Use it like `useState`, give the third value to `Form` as its `draft`, and call `draft.saved` after the save.
 * Never use it for a password or a code. A form that edits a record keeps only its changes, with the record's version.
 */
export function useKeptDraft<T extends object | string>(
  first: T,
  options: DraftOptions<T>,
): [T, Keeper<T>['type'], FormDraft] {
  const { t } = useWords()
  const api = useApi()
  const client = useQueryClient()
  const notice = useNotice()
  const begin = () => ({ name: options.name, keeper: new Keeper(api, first, options) })
  const [{ name, keeper }, setKeeper] = useState(begin)
  if (name !== options.name) setKeeper(begin())
  useLayoutEffect(() => keeper.follow(options))
  const closed = useEffectEvent((leftDraft: boolean) => {
    if (leftDraft) notice(t('drafts.left'), t('drafts.leftHint'))
    void client.invalidateQueries({ queryKey: draftsKey })
  })
  useEffect(() => {
    void keeper.open()
    const stop = beforeLeaving(() => void keeper.send())
    const warn = (event: BeforeUnloadEvent) => keeper.needsTime() && event.preventDefault()
    window.addEventListener('beforeunload', warn)
    return () => {
      stop()
      window.removeEventListener('beforeunload', warn)
      void keeper.close().then((leftDraft) => closed(leftDraft))
    }
  }, [keeper])
  const { typed, ...state } = useSyncExternalStore(keeper.subscribe, () => keeper.state)
  return [typed, keeper.type, { ...state, saved: keeper.saved, discard: keeper.discard, park: keeper.park }]
}

/** Like `useKeptDraft`, for a form with one text. */
export const useKeptText = (options: DraftOptions<string>, first = '') => useKeptDraft(first, options)

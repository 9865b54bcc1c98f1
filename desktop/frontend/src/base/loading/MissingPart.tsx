// What the officer sees when a part of the page couldn't be loaded.
import { Button, Group } from '@mantine/core'
import { useEffect, useState, useSyncExternalStore, type ReactNode } from 'react'
import { useWords } from '../i18n'
import { Note } from '../ui/Note'
import { missingPart } from './load'
import css from './loading.module.css'
import { hasJustArrived, prepareReload, type Obstacle } from './reload'

const retryMs = 2_000

/** Stands in for a page. If she has only just opened that, the tab reloads by itself as soon as the node answers. */
export function MissingPage() {
  useEffect(() => {
    let shown = true
    let timer: ReturnType<typeof setTimeout> | undefined
    const attempt = async () => {
      const obstacle = await prepareReload()
      if (!shown || !hasJustArrived()) return
      if (obstacle === null) location.reload()
      else timer = setTimeout(() => void attempt(), retryMs)
    }
    if (hasJustArrived()) void attempt()
    return () => {
      shown = false
      clearTimeout(timer)
    }
  }, [])
  return (
    <div className={css.page}>
      <ReloadOffer />
    </div>
  )
}

/** Tells of any other missing part, such as a dialog or a language. It leaves the focus where she is typing. */
export function MissingPartNotice() {
  const { t } = useWords()
  if (!useSyncExternalStore(missingPart.subscribe, missingPart.get)) return null
  return (
    <div className={css.notice}>
      <ReloadOffer>
        <Button variant="default" onClick={() => missingPart.set(false)}>
          {t('loading.later')}
        </Button>
      </ReloadOffer>
    </div>
  )
}

function ReloadOffer({ children }: { children?: ReactNode }) {
  const { t } = useWords()
  const [state, setState] = useState<Obstacle | 'offer' | 'preparing'>('offer')
  const reload = async (despite?: Obstacle) => {
    setState('preparing')
    const obstacle = await prepareReload()
    setState(obstacle ?? 'offer')
    if (obstacle === null || obstacle === despite) location.reload()
  }
  return (
    <Note tone="wait" title={t('loading.failed')} alert>
      <p>{t(`loading.${state}`)}</p>
      <Group gap="xs" mt="xs">
        <Button onClick={() => void reload()}>{t('app.reload')}</Button>
        {children}
        {state === 'typing' && (
          <Button variant="default" onClick={() => void reload('typing')}>
            {t('loading.anyway')}
          </Button>
        )}
      </Group>
    </Note>
  )
}

// Lets a person turn and enlarge a picture on the screen. The file stays as it is.
import { Button } from '@mantine/core'
import { useState, type ReactNode, type SyntheticEvent } from 'react'
import { useWords } from '../i18n'
import css from './turnable.module.css'

/** `children` has one `img`, and may have marks that turn with it. */
export function Turnable({ children }: { children: ReactNode }) {
  const { t } = useWords()
  const [quarters, setQuarters] = useState(0)
  const [zoom, setZoom] = useState(1)
  const [size, setSize] = useState({ width: 2100, height: 2970 })
  const measure = ({ target }: SyntheticEvent) => {
    if (target instanceof HTMLImageElement) setSize({ width: target.naturalWidth, height: target.naturalHeight })
  }
  const [across, down] = quarters % 2 === 0 ? [size.width, size.height] : [size.height, size.width]
  const button = { variant: 'default', size: 'compact-sm' }
  return (
    <>
      <div className={css.tools}>
        <Button {...button} onClick={() => setQuarters((quarters + 1) % 4)}>
          {t('picture.turn')}
        </Button>
        <Button {...button} onClick={() => setZoom(zoom === 1 ? 2 : 1)}>
          {t(zoom === 1 ? 'picture.enlarge' : 'picture.fit')}
        </Button>
      </div>
      {/* The arrow keys move an enlarged picture. */}
      <div {...(zoom > 1 && { className: css.enlarged, tabIndex: 0 })}>
        <div
          className={css.stage}
          style={{ width: `${zoom * 100}%`, maxWidth: zoom * across, aspectRatio: across / down }}
        >
          <div style={{ width: `${(size.width / across) * 100}%`, rotate: `${quarters * 90}deg` }} onLoad={measure}>
            {children}
          </div>
        </div>
      </div>
    </>
  )
}

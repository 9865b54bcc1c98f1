import { Button } from '@mantine/core'
import { useState } from 'react'
import { useWords } from '../../../base/i18n'
import { lazyComponent } from '../../../base/loading'
import { benefitsFirstTexts } from '../benefits/texts.first'
import type { Source } from './calls'

const MakeDialog = lazyComponent(() => import('./MakeDialog'), 'MakeDialog', { quiet: true })

export function MakeButton(source: Source) {
  const { t } = useWords(benefitsFirstTexts)
  const [open, setOpen] = useState(false)
  return (
    <>
      <Button variant="default" disabled={source.n === 0} onClick={() => setOpen(true)}>
        {t('benefits.makeHandout')}
      </Button>
      {open && <MakeDialog {...source} close={() => setOpen(false)} />}
    </>
  )
}

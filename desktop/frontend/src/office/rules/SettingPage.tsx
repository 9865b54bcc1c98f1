// A register of the settings, as an office or a server sees it: what is in force, who set it, and a way to change it.
import type { CollectionProps } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Page } from '../../base/ui/Page'
import { Entries } from './Entries'
import { useInForce } from './inForce'
import { Values } from './Values'

export function SettingPage({ title, ...pack }: CollectionProps & { title?: string | undefined }) {
  const { label } = useWords()
  return (
    <Page title={title ?? label(pack.collection.label)} query={useInForce()}>
      {(settings) => {
        const setting = settings.find(({ register }) => register === pack.collection.id)
        return setting === undefined ? <Entries {...pack} /> : <Values {...pack} setting={setting} />
      }}
    </Page>
  )
}

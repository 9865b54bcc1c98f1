// The registers that the province has made, and how many communes have the latest version of each.
import { Button, Menu } from '@mantine/core'
import { navigate } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import { Page } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import { useDefinitions } from './queries'
import type { RegisterSummary } from './calls'
import { definitionsPaths } from './paths'
import { definitionsTexts } from './texts'

export function RegistersPage() {
  const { t, label } = useWords(definitionsTexts)
  const catalog = useDefinitions()
  const remark = ({ extends: isExtension, retired, version, changed }: RegisterSummary) =>
    [
      isExtension && t('definitions.extension'),
      retired && t('definitions.retired'),
      version > 0 && changed && t('definitions.changed'),
    ]
      .filter((words) => words !== false)
      .join(' · ')
  const columns: Column<RegisterSummary>[] = [
    { id: 'label', header: t('definitions.register'), sortable: 'asc', value: ({ label }) => label, detail: remark },
    {
      id: 'version',
      header: t('definitions.latest'),
      value: ({ version }) => (version === 0 ? t('definitions.draft') : t('definitions.version', { version })),
    },
    {
      id: 'communes',
      header: t('definitions.communesUsing'),
      value: ({ version, current, sent }) => (version === 0 ? '' : t('definitions.ofCommunes', { current, sent })),
    },
    {
      id: 'trouble',
      header: t('definitions.needsHand'),
      kind: 'badge',
      value: ({ trouble }) => (trouble === 0 ? '' : t('definitions.communes', { n: trouble })),
      cell: ({ trouble }) => trouble > 0 && <Chip tone="bad">{t('definitions.communes', { n: trouble })}</Chip>,
    },
  ]
  return (
    <Page
      title={t('definitions.title')}
      lead={t('definitions.lead')}
      actions={
        <>
          <Menu>
            <Menu.Target>
              <Button variant="default">{t('editor.extend')}</Button>
            </Menu.Target>
            <Menu.Dropdown>
              {catalog.data?.built_in.map(({ id, label: name }) => (
                <Menu.Item key={id} onClick={() => navigate(definitionsPaths.editRegister(id))}>
                  {label(name)}
                </Menu.Item>
              ))}
            </Menu.Dropdown>
          </Menu>
          <Button onClick={() => navigate(definitionsPaths.newRegister)}>{t('definitions.add')}</Button>
        </>
      }
    >
      <Table
        pageKeys
        label={t('definitions.title')}
        columns={columns}
        rows={catalog.data?.registers}
        error={catalog.error}
        rowKey={({ id }) => id}
        href={({ id, version }) => (version === 0 ? definitionsPaths.editRegister(id) : definitionsPaths.register(id))}
        empty={t('definitions.none')}
      />
    </Page>
  )
}

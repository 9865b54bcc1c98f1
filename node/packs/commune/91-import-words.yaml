# What officers have said that the words in their lists mean. An import writes these; an administrator may correct them.

collections:
  - id: import_words
    label: {vi: Từ đã nhớ khi nhập Excel, en: Words remembered from imports}
    place: settings
    title: Chu
    columns: [Chu, Nghia, So, Truong]
    sort: {field: Chu}
    fields:
      - {id: 1, name: So, label: {vi: Sổ, en: Register}, type: text, max: 48, required: true, sortable: true}
      - {id: 2, name: Truong, label: {vi: Trường, en: Field}, type: text, max: 64, required: true}
      - {id: 3, name: Chu, label: {vi: Chữ trong tệp, en: Word in the file}, type: text, max: 300, required: true,
         sortable: true, search: true}
      - {id: 4, name: Nghia, label: {vi: Nghĩa là, en: Meaning}, type: text, max: 300,
         hint: {vi: "Một mục của danh mục; để trống nếu chữ này nghĩa là ô trống",
                en: "An item of the field's list; empty if the word means no value"}}
    sections:
      - label: {vi: Từ, en: Word}
        fields: [Chu, Nghia, So, Truong]

// A program that plays a cluster's members (labs 21 to 28), written in the page or brought along, and tried by the class's server.
//   used by: class.js    uses: function.js    from: gui/classroom/members.py (what is kept there)
//   ideas:   what a program has said stands in its runs, so the page plays them with the core that it has.
'use strict';

const kNames = { cpp: 'C++', go: 'Go', java: 'Java', javascript: 'JavaScript', python: 'Python', rust: 'Rust' };

class MemberDesk extends FunctionDesk {
  offer(text) {
    return /orrery grade \d+ -- /.test(text) ? 'Write the program here' : '';
  }

  // All Raft labs share one program in each language.
  async open() {
    const { guide, work } = this.page;
    if (!await this.prepare(true)) return;
    const { languages } = this.seat.kept;
    this.openLanguage(guide.name, [work.noted('language'), 'python', ...Object.keys(languages)].find((one) => one in languages));
  }

  openLanguage(lab, language) {
    Object.assign(this, { lab, language, files: this.versions.open('program', language, this.seat.kept.languages[language]) });
    this.showFile();
  }

  save() {
    this.versions.save(this.files);
    this.page.work.note('language', this.language);
    // The server grades the program in this lab even if the student has done nothing else in it.
    this.page.work.note(`code ${this.lab}`, true);
  }

  showVersion() {
    const before = Object.keys(this.files).join();
    this.files = this.versions.copy.value;
    if (before === Object.keys(this.files).join()) this.editor.text = this.files[this.file];
    else this.showFile();
  }

  get main() {
    return Object.keys(this.files).find((name) => /^node\./i.test(name)) ?? Object.keys(this.files).find((name) => name !== 'start');
  }

  showFile(name = this.main) {
    this.file = name;
    this.editor = new Editor(name, this.files[name], () => {
      this.files[name] = this.editor.text;
      this.save();
    });
    const languages = this.choice('Language', Object.keys(this.seat.kept.languages), this.language, (language) => this.openLanguage(this.lab, language), kNames);
    const files = this.choice('File', Object.keys(this.files), name, (other) => this.showFile(other));
    const refusal = make('span', { id: 'upload-refusal', className: 'bad', role: 'alert' });
    this.openDesk(`Lab ${this.page.guide.lab.number}: your program`, this.lab, () => ({ language: this.language, files: this.files }),
      make('p', {}, languages, ' ', files, ' ', this.bring(refusal), ' ', refusal), this.editor.place);
    this.editor.begin();
  }

  choice(label, names, chosen, choose, words = {}) {
    const options = names.map((name) => make('option', { value: name, selected: name === chosen }, words[name] ?? name));
    return make('label', {}, `${label} `, make('select', { onchange: ({ target }) => choose(target.value) }, ...options));
  }

  // Files from the student's own computer, each in the place of the one that has its name.
  bring(refusal) {
    const take = async ({ target }) => {
      const uploaded = await ProgramSheet.readUpload([...target.files], this.files, (problem) => refusal.replaceChildren(problem));
      target.value = '';
      if (!uploaded) return;
      // The editor cannot delete a file, so one that the server refuses would block every later check.
      const problem = await Class.ask('vet', { files: { ...this.files, ...uploaded } }).then(() => '', ({ message }) => message);
      if (problem) return void refusal.replaceChildren(`The files were not uploaded. ${problem}`);
      this.versions.restore({ ...this.files, ...uploaded });
      this.save();
      this.showFile(Object.keys(uploaded)[0]);
    };
    return make('label', {}, 'Upload files ', make('input', { type: 'file', multiple: true, onchange: take }));
  }

  get value() {
    return this.files;
  }

  beginOf(usual) {
    return usual;
  }

  get itsPart() {
    return 'The members in this run are your program.';
  }
}

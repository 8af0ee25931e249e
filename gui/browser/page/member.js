// A program that plays a cluster's members (labs 21 to 28), written in the page or brought along, and tried by the class's server.
//   used by: class.js    uses: function.js    from: gui/classroom/members.py (what is kept there)
//   ideas:   what a program has said stands in its runs, so the page plays them with the core that it has.
'use strict';

const kModes = { cpp: 'text/x-c++src', java: 'text/x-java' };
const kNames = { cpp: 'C++', go: 'Go', java: 'Java', javascript: 'JavaScript', python: 'Python', rust: 'Rust' };

class MemberDesk extends FunctionDesk {
  offer(text) {
    return /orrery grade \d+ -- /.test(text) ? 'Write the program here' : '';
  }

  async open() {
    const { guide } = this.page;
    const kept = await Class.ask(`function?lab=${guide.name}`);
    const first = kept.languages.python ? 'python' : Object.keys(kept.languages)[0];
    this.languages = kept.languages;
    this.language = kept.language || first;
    this.files = kept.files.start ? kept.files : { ...kept.languages[this.language] };
    this.showFile(guide.name);
  }

  get main() {
    return Object.keys(this.files).find((name) => /^node\./i.test(name)) ?? Object.keys(this.files).find((name) => name !== 'start');
  }

  showFile(lab, name = this.main) {
    const written = () => {
      this.files[name] = editor.text;
      return { language: this.language, files: this.files };
    };
    const editor = new Editor(this.files[name], () => this.keepSoon(lab, written), kModes[this.language] ?? 'text/plain');
    const change = (what) => () => {
      written();
      what();
    };
    const files = this.choice('File', Object.keys(this.files), name, (other) => change(() => this.showFile(lab, other))());
    this.openDesk(`Lab ${this.page.guide.number}: your program`, lab, written, make('p', {}, this.chooseLanguage(lab), ' ', files, ' ', this.bring(lab, written)), editor.place);
    editor.begin();
  }

  choice(label, names, chosen, choose, words = {}) {
    const options = names.map((name) => make('option', { value: name, selected: name === chosen }, words[name] ?? name));
    return make('label', {}, `${label} `, make('select', { onchange: ({ target }) => choose(target.value) }, ...options));
  }

  // Another language begins with its smallest member.
  chooseLanguage(lab) {
    return this.choice('Language', Object.keys(this.languages), this.language, (language) => {
      const isSure = confirm(`Replace what you have written with the ${kNames[language]} starter code?`);
      if (isSure) Object.assign(this, { language, files: { ...this.languages[language] } });
      this.showFile(lab);
    }, kNames);
  }

  // Files from the student's own computer, each in the place of the one that has its name.
  bring(lab, written) {
    const take = async ({ target }) => {
      written();
      for (const file of target.files) this.files[file.name] = await file.text();
      this.showFile(lab, target.files[0]?.name);
    };
    return make('label', {}, 'Upload files ', make('input', { type: 'file', multiple: true, onchange: take }));
  }

  beginOf(usual) {
    return usual;
  }

  get itsPart() {
    return 'The members in this run are your program.';
  }
}

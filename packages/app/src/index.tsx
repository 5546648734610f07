import '@backstage/cli/asset-types';
import '@backstage/ui/css/styles.css';
import ReactDOM from 'react-dom/client';
import App from './App';
import { fixMarkup } from './fixMarkup';

fixMarkup(document.body);
ReactDOM.createRoot(document.getElementById('root')!).render(App.createRoot());

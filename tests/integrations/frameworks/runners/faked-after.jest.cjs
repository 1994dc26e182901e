require('./suite.cjs')(jest, require, 'after')
